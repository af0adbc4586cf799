use raftarium_kit::Random;

use super::*;
use crate::sys::simulated;
use crate::sys::simulated::disk::{Failure, tests as power};

/// Creates and replaces the key of a server until its power or its disk fails. Returns the keys that others know.
fn live(identity: &Identity, dice: &mut Random, known: &mut Vec<PublicKey>) -> io::Result<()> {
    identity.create()?;
    loop {
        let keys = identity.secret()?;
        let public: Vec<_> = read(&identity.file("public"))?.into_iter().map(PublicKey).collect();
        assert!(!public.is_empty() && public.iter().all(|key| keys.iter().any(|own| own.public() == *key)));
        assert!(known.is_empty() || known.iter().any(|key| public.contains(key)), "a good key was replaced");
        *known = public;
        // `rotate` adds a key, and removes the old one later.
        let next = if keys.len() > 1 { vec![keys[dice.index(2)].clone()] } else { vec![keys[0].clone(), new_key()?] };
        known.extend(next.iter().map(PrivateKey::public));
        identity.write(&next)?;
    }
}

#[test]
fn keys_survive_power_cuts() {
    let run = |seed: u64| {
        let (mut dice, mut known) = (Random::chained(!seed), vec![]);
        let identity = Identity::new(Path::new("/data"), ClusterId(0), NodeId(1));
        for _ in 0..5 {
            power::fail_after(dice.index(50), [Failure::Power, Failure::Sync][dice.index(2)]);
            let ended = live(&identity, &mut dice, &mut known);
            assert!(power::restart().is_some(), "{ended:?}");
        }
    };
    (0..300).for_each(|seed| assert_eq!(simulated::run(seed, move || run(seed)), Ok(()), "seed {seed}"));
}
