//! A service whose values use most kinds of tokens in the named encoding.

use std::collections::BTreeMap;
use std::net::IpAddr;

use raftarium::{At, StateMachine};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Shop {
    pub(crate) orders: Vec<Order>,
    /// The state can't be read back while this is true.
    #[serde(skip_deserializing)]
    is_jammed: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Order {
    unsigned: (u8, u16, u32, u64, u128),
    signed: (i8, i16, i32, i64, i128),
    others: (bool, f32, f64, char, ()),
    limit: Option<Option<u8>>,
    photo: Vec<u8>,
    phases: Vec<Phase>,
    page: Page,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
enum Phase {
    Open,
    Paid { from: IpAddr },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Page {
    title: String,
    #[serde(flatten)]
    labels: BTreeMap<String, Value>,
}

pub(crate) fn order(number: u8) -> Order {
    Order {
        unsigned: (number, u16::MAX, u32::MAX, u64::MAX, u128::MAX),
        signed: (-1, i16::MIN, i32::MIN, i64::MIN, i128::MIN),
        others: (true, 0.1, -0.5, '🦀', ()),
        limit: Some(None),
        photo: vec![number; 5],
        phases: vec![Phase::Open, Phase::Paid { from: [192, 0, 2, number].into() }, Phase::Open],
        page: Page { title: "Home".into(), labels: [("tags".into(), json!([1, null]))].into() },
    }
}

impl StateMachine for Shop {
    /// `None` jams the state.
    type Command = Option<Order>;
    type Answer = Option<Order>;

    fn apply(&mut self, order: Option<Order>, _: At) -> Option<Order> {
        self.is_jammed = order.is_none();
        self.orders.extend(order.clone());
        order
    }
}
