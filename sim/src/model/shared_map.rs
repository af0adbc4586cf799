//! A sorted map with texts as keys, whose copies share their common parts.
//!
//! Each server of each checkpoint has all keys of the cluster, so plain copies would soon fill the memory. A copy of this map
//! is one pointer, and a change copies only the path from the root to its key.
//!
//! The map is a treap: a binary search tree in which each node outranks its children. The rank is a hash of the key, which
//! keeps the tree shallow, and makes its shape independent of the order of the changes. Maps with similar contents therefore
//! have equal subtrees, which they can [share](SharedMap::share_with), and which a [comparison](SharedMap::changes_since) skips.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Ordering;

use xxhash_rust::xxh3::xxh3_64_with_seed;

/// A sorted map that is cheap to copy. Its values should be cheap to copy too.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) struct SharedMap<V> {
    root: Tree<V>,
    len: usize,
}

type Tree<V> = Option<Arc<Node<V>>>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Node<V> {
    key: Arc<str>,
    hash: u64,
    value: V,
    /// The smaller keys, and the larger keys.
    children: [Tree<V>; 2],
}

impl<V> Node<V> {
    fn rank(&self) -> (u64, &str) {
        (self.hash, &self.key)
    }

    /// Returns the position of the child below which `key` belongs, or `None` for the node's own key.
    fn side_of(&self, key: &str) -> Option<usize> {
        let order = key.cmp(&self.key);
        order.is_ne().then_some(usize::from(order.is_gt()))
    }
}

impl<V: Clone> SharedMap<V> {
    pub(crate) const fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn get(&self, key: &str) -> Option<&V> {
        find(&self.root, key).map(|node| &node.value)
    }

    /// Returns the value of a key for a change. A new key gets the default value.
    pub(crate) fn entry(&mut self, key: &str) -> &mut V
    where
        V: Default,
    {
        let hash = xxh3_64_with_seed(key.as_bytes(), 0);
        let tree = place_of(&mut self.root, (hash, key));
        if tree.as_ref().is_none_or(|node| *node.key != *key) {
            let children = split(tree.take(), key);
            *tree = Some(Arc::new(Node { key: key.into(), hash, value: V::default(), children }));
            self.len += 1;
        }
        &mut Arc::make_mut(tree.as_mut().expect("the key is there by now")).value
    }

    pub(crate) fn remove(&mut self, key: &str) {
        let tree = place_of(&mut self.root, (xxh3_64_with_seed(key.as_bytes(), 0), key));
        if let Some(node) = tree.take_if(|node| *node.key == *key) {
            *tree = join(node.children.clone());
            self.len -= 1;
        }
    }

    /// Iterates over all keys and their values, in key order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &V)> {
        self.iter_from("")
    }

    /// Iterates over the keys from `first` on, without a visit to the smaller keys.
    pub(crate) fn iter_from(&self, first: &str) -> impl Iterator<Item = (&str, &V)> + use<'_, V> {
        let mut walk = Walk::of(&self.root);
        while let Some(node) = walk.tree {
            if *node.key < *first {
                walk.tree = node.children[1].as_ref();
            } else {
                walk.open();
            }
        }
        core::iter::from_fn(move || walk.next()).map(|node| (&*node.key, &node.value))
    }
}

impl<V: Clone + Eq> SharedMap<V> {
    /// Replaces the parts that `other` also has with those of `other`. The contents stay the same. Returns the number of
    /// nodes that are still not shared. The time depends only on the nodes that were not shared before.
    pub(crate) fn share_with(&mut self, other: &Self) -> usize {
        share(&mut self.root, &other.root)
    }

    /// Returns the keys whose values differ from those in `old`, in key order. A removed key has the value `None`. The time
    /// depends only on the nodes that the maps don't share.
    pub(crate) fn changes_since(&self, old: &Self) -> Vec<(Arc<str>, Option<V>)> {
        let (mut old, mut new) = (Walk::of(&old.root), Walk::of(&self.root));
        let mut changes = Vec::new();
        loop {
            // The tree with the higher root may contain the other tree, so it is opened first.
            match (old.tree, new.tree) {
                (Some(one), Some(other)) if Arc::ptr_eq(one, other) => (old.tree, new.tree) = (None, None),
                (Some(one), Some(other)) if one.rank() < other.rank() => new.open(),
                (Some(_), _) => old.open(),
                (None, Some(_)) => new.open(),
                (None, None) => {
                    let order = match (old.above.last(), new.above.last()) {
                        (Some(one), Some(other)) => one.key.cmp(&other.key),
                        (Some(_), None) => Ordering::Less,
                        (None, Some(_)) => Ordering::Greater,
                        (None, None) => return changes,
                    };
                    let before = if order.is_le() { old.next() } else { None };
                    let after = if order.is_ge() { new.next() } else { None };

                    let value = after.map(|node| &node.value);
                    if let Some(node) = after.or(before)
                        && before.map(|node| &node.value) != value
                    {
                        changes.push((node.key.clone(), value.cloned()));
                    }
                }
            }
        }
    }
}

/// A walk through a tree in key order.
struct Walk<'a, V> {
    /// The subtree that comes next.
    tree: Option<&'a Arc<Node<V>>>,
    /// The nodes that follow it, each with its larger keys. The last node comes first.
    above: Vec<&'a Node<V>>,
}

impl<'a, V> Walk<'a, V> {
    const fn of(tree: &'a Tree<V>) -> Self {
        Self { tree: tree.as_ref(), above: Vec::new() }
    }

    /// Goes down to the smaller keys of the next subtree.
    fn open(&mut self) {
        if let Some(node) = self.tree {
            self.above.push(node);
            self.tree = node.children[0].as_ref();
        }
    }

    fn next(&mut self) -> Option<&'a Node<V>> {
        while self.tree.is_some() {
            self.open();
        }
        let node = self.above.pop()?;
        self.tree = node.children[1].as_ref();
        Some(node)
    }
}

fn find<'a, V>(mut tree: &'a Tree<V>, key: &str) -> Option<&'a Arc<Node<V>>> {
    loop {
        let node = tree.as_ref()?;
        let Some(side) = node.side_of(key) else { return Some(node) };
        tree = &node.children[side];
    }
}

/// Returns the subtree whose root has this rank, or would have it after an insertion. Copies the shared nodes above it.
fn place_of<'a, V: Clone>(mut tree: &'a mut Tree<V>, rank: (u64, &str)) -> &'a mut Tree<V> {
    while let Some(side) = tree.as_ref().filter(|node| node.rank() > rank).and_then(|node| node.side_of(rank.1)) {
        tree = &mut Arc::make_mut(tree.as_mut().expect("it has a side")).children[side];
    }
    tree
}

/// Divides a tree that lacks `key` into the smaller keys and the larger keys.
fn split<V: Clone>(tree: Tree<V>, key: &str) -> [Tree<V>; 2] {
    let Some(mut node) = tree else { return [None, None] };
    let side = usize::from(*key > *node.key);
    let child = &mut Arc::make_mut(&mut node).children[side];

    let mut parts = split(child.take(), key);
    *child = parts[1 - side].take();
    parts[1 - side] = Some(node);
    parts
}

/// Makes one tree of the smaller keys and the larger keys.
fn join<V: Clone>(mut parts: [Tree<V>; 2]) -> Tree<V> {
    let top = usize::from(parts[0].as_deref().map(Node::rank) < parts[1].as_deref().map(Node::rank));
    let mut node = parts[top].take()?;
    let child = &mut Arc::make_mut(&mut node).children[1 - top];

    parts[top] = child.take();
    *child = join(parts);
    Some(node)
}

/// Works like [`SharedMap::share_with`] for a subtree. `other` is a whole tree.
fn share<V: Clone + Eq>(tree: &mut Tree<V>, other: &Tree<V>) -> usize {
    let Some(node) = tree else { return 0 };
    let twin = find(other, &node.key);
    if twin.is_some_and(|twin| Arc::ptr_eq(twin, node)) {
        return 0;
    }

    let Node { value, children, .. } = Arc::make_mut(node);
    let below = share(&mut children[0], other) + share(&mut children[1], other);

    // Equal children are shared by now, so their addresses tell whether they are equal.
    let addresses = |children: &[Tree<V>; 2]| children.each_ref().map(|child| child.as_ref().map(Arc::as_ptr));
    match twin {
        Some(twin) if twin.value == *value && addresses(&twin.children) == addresses(children) => {
            *node = twin.clone();
            0
        }
        _ => below + 1,
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeMap;
    use alloc::string::{String, ToString};

    use super::*;

    type Plain = BTreeMap<String, u64>;

    /// Returns some states of a map on its way through many changes, each with a plain map that had the same changes.
    fn states() -> Vec<(SharedMap<u64>, Plain)> {
        let (mut map, mut plain, mut states) = (SharedMap::default(), Plain::new(), Vec::new());
        for round in 0..1_500_u64 {
            if round % 100 < 2 {
                states.push((map.clone(), plain.clone()));
            }
            let random = xxh3_64_with_seed(b"", round);
            let key = (random % 200).to_string();
            if random.is_multiple_of(3) {
                map.remove(&key);
                plain.remove(&key);
            } else {
                *map.entry(&key) = round % 3;
                plain.insert(key.clone(), round % 3);
            }
            assert_eq!((map.get(&key), map.len()), (plain.get(&key), plain.len()));
        }
        states
    }

    fn built_from(plain: &Plain) -> SharedMap<u64> {
        let mut map = SharedMap::default();
        plain.iter().for_each(|(key, value)| *map.entry(key) = *value);
        map
    }

    #[test]
    fn copies_keep_their_contents_and_equal_contents_have_one_shape() {
        for (map, plain) in states() {
            assert!(map.iter().eq(plain.iter().map(|(key, value)| (key.as_str(), value))));
            assert!(map.iter_from("5").eq(map.iter().filter(|(key, _)| *key >= "5")));
            assert_eq!(built_from(&plain).share_with(&map), 0);
        }
    }

    #[test]
    fn sharing_changes_nothing_and_changes_lead_from_one_map_to_the_other() {
        let states = states();
        for (old, old_plain) in &states {
            for (new, new_plain) in &states {
                let mut shared = built_from(new_plain);
                assert_eq!(shared.share_with(old) == 0, new.len() == 0 || old == new);
                assert_eq!(&shared, new);

                let mut plain = old_plain.clone();
                for (key, value) in shared.changes_since(old) {
                    let before = plain.remove(&*key);
                    assert_ne!(before, value);
                    plain.extend(value.map(|value| (key.to_string(), value)));
                }
                assert_eq!(&plain, new_plain);
            }
        }
    }
}
