// A CommonJS program that was written for the release.

import raftarium = require("raftarium");

export const boards: raftarium.Whiteboard[] = raftarium.whiteboardExamples().map(({ text }) => raftarium.ask(text));
