//! Follows a single run for a picture that has no state of its own, such as the element `<raft-cluster>`.

use core::time::Duration;

use raftarium_core::Instant;

use super::pace::{Caption, Cluster, Frame, Pace, Text};
use super::{Captioned, Headline, Logs, Subject};
use crate::pictures::panel::clients::Tracker;
use crate::story::Story;
use crate::timeline::{BranchId, Timeline};
use crate::world::view::View;

/// The number of entries and requests in the view. The words are about recent ones, and a whole view grows with the run.
const RECENT: usize = 32;

/// The headline and the pace of a run. It notices commands and jumps by itself.
#[derive(Clone, Debug)]
pub struct Narrator {
    /// Follows the requests, once somebody draws their panel.
    pub clients: Tracker,
    story: Story,
    view: View,
    headline: Headline,
    pace: Pace,
    /// The branch and its number of commands at the last frame.
    commands: (BranchId, usize),
    /// Increases with each change of `commands`.
    version: u64,
    /// The end of the last frame.
    played: Instant,
}

impl Narrator {
    /// Reads the run up to its current moment.
    #[must_use]
    pub fn new(timeline: &Timeline) -> Self {
        let (view, mut story) = (timeline.world().view_without_data(RECENT), Story::default());
        story.follow(timeline);
        let headline = Headline::new(&story, &view);
        Self {
            clients: Tracker::default(),
            story,
            view,
            headline,
            pace: Pace::default(),
            commands: commands(timeline),
            version: 0,
            played: timeline.now(),
        }
    }

    /// Returns the headline of the current moment, and the view that it is about. That view has empty state machines.
    pub fn follow(&mut self, timeline: &Timeline) -> (&Headline, &View) {
        let world = timeline.world();
        if (world.steps(), world.hash()) != (self.view.step, self.view.hash) {
            self.view = world.view_without_data(RECENT);
            self.story.follow(timeline);
            self.headline.update(&self.story, &self.view);
        }
        (&self.headline, &self.view)
    }

    /// Returns what the visible text is about: the caption of this beat, or without a beat, the headline.
    pub fn subject(&mut self, timeline: &Timeline, beat: Option<&Captioned>) -> Subject {
        self.follow(timeline);
        match beat {
            Some(beat) => Subject::of_beat(&self.story, &self.headline, &self.view, timeline.records(), beat),
            None => Subject::of_headline(&self.story, &self.headline, &self.view),
        }
    }

    /// Returns at most this number of columns of the logs.
    pub fn logs(&mut self, timeline: &Timeline, beat: Option<&Captioned>, columns: u64) -> Logs {
        self.follow(timeline);
        Logs::of(timeline, &self.view, &self.headline.repairs, beat, columns.clamp(1, RECENT as u64))
    }

    /// Plans the pace of a lesson's beat, whose event plays below `caption` from now to `until`.
    pub fn plan(&mut self, timeline: &Timeline, caption: &str, until: Instant) {
        self.pace = Pace::default();
        self.pace.caption = Caption::new(caption, &mut timeline.clone(), until);
        (self.commands, self.played) = (commands(timeline), timeline.now());
    }

    /// Returns the simulated time for a frame that begins now, and takes `real` time.
    pub fn frame(&mut self, timeline: &Timeline, text: Text, real: Duration) -> Duration {
        self.follow(timeline);
        let now = timeline.now();

        // The visitor wants to see the results of a command. After a jump, all traffic is new.
        if self.commands != commands(timeline) {
            self.commands = commands(timeline);
            self.version += 1;
            self.pace.caption = Caption::default();
            self.pace.attend();
        } else if now != self.played {
            self.pace = Pace::default();
        }

        let clusters = &[Cluster { timeline, view: &self.view, headline: &self.headline, story: Some(&self.story) }];
        let frame = Frame { clusters, text, now, real, version: self.version, next_fault: None, is_operating: false };
        let step = self.pace.advance(frame);
        self.played = now + step;
        step
    }
}

fn commands(timeline: &Timeline) -> (BranchId, usize) {
    (timeline.branch(), timeline.commands().len())
}
