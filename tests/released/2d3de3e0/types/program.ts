// A program that was written for the release. It uses the functions, options and fields that the earlier releases lack.

import { ask } from "raftarium";
import type { HarmOptions, HarmResult, WhiteboardElection, WhiteboardUnread } from "raftarium";
import type { Report } from "raftarium/explain";

const board = ask([[1, 2], [1], [1, 3]]);
export const reasons: string = board.toText({ topic: "all" });
export const election: WhiteboardElection | null = board.election;
export const unread: WhiteboardUnread[] = board.unread;

const limits: HarmOptions = { budget: 5000, memory: 64 };
const harm: HarmResult = ask("voters compare: length").findHarm(limits);
export const answers: string[] = harm.found ? [harm.toText(), harm.toMarkdown()] : [];

export const state = (report: Report): string => report.state;
export const lasts = (report: Report): boolean[] => report.incidents.map((incident) => incident.lasts);
