/* tslint:disable */
/* eslint-disable */
declare namespace Address {
    export type server = {
        type: "server";
        id: ServerId;
    };
    export type client = {
        type: "client";
        id: ClientId;
    };
}
export type Address =
| Address.server
| Address.client;
export type Attack =
| "read"
| "change"
| "replay"
| "term"
| "vote"
| "entry";
export type Protection =
| "none"
| "checksum"
| "channel";
declare namespace Command {
    export type crash = {
        type: "crash";
        server: ServerId;
    };
    export type restart = {
        type: "restart";
        server: ServerId;
    };
    export type timeOut = {
        type: "timeOut";
        server: ServerId;
    };
    export type request = {
        type: "request";
        client: ClientId;
        server?: ServerId | null;
        op: Op;
    };
    export type cut = {
        type: "cut";
        from: ServerId;
        to: ServerId;
        both?: boolean;
    };
    export type heal = {
        type: "heal";
        from: ServerId;
        to: ServerId;
        both?: boolean;
    };
    export type partition = {
        type: "partition";
        groups: ServerId[][];
    };
    export type healAll = {
        type: "healAll";
    };
    export type setLink = {
        type: "setLink";
        from: ServerId;
        to: ServerId;
        both?: boolean;
        settings: LinkSettings;
    };
    export type setAllLinks = {
        type: "setAllLinks";
        settings: LinkSettings;
    };
    export type isolate = {
        type: "isolate";
        server: ServerId;
    };
    export type clog = {
        type: "clog";
        from: ServerId;
        to: ServerId;
        both?: boolean;
    };
    export type unclog = {
        type: "unclog";
        from: ServerId;
        to: ServerId;
        both?: boolean;
    };
    export type filter = {
        type: "filter";
        from: ServerId;
        to: ServerId;
        both?: boolean;
        classes: PacketClass[];
    };
    export type kill = {
        type: "kill";
        server: ServerId;
    };
    export type crashAfter = {
        type: "crashAfter";
        server: ServerId;
        outputs: number;
    };
    export type pause = {
        type: "pause";
        server: ServerId;
    };
    export type resume = {
        type: "resume";
        server: ServerId;
    };
    export type wipe = {
        type: "wipe";
        server: ServerId;
    };
    export type setDisk = {
        type: "setDisk";
        server: ServerId;
        settings: DiskSettings;
    };
    export type flipBit = {
        type: "flipBit";
        server: ServerId;
        index?: number | null;
    };
    export type setClock = {
        type: "setClock";
        server: ServerId;
        drift: Share;
    };
    export type jumpClock = {
        type: "jumpClock";
        server: ServerId;
        by: Milliseconds;
    };
    export type configure = {
        type: "configure";
        server: ServerId;
        settings: RaftSettings;
    };
    export type addServer = {
        type: "addServer";
    };
    export type changeMembership = {
        type: "changeMembership";
        server: ServerId;
        changes: Change[];
        how?: Transition;
    };
    export type leaveJoint = {
        type: "leaveJoint";
        server: ServerId;
    };
    export type transfer = {
        type: "transfer";
        server: ServerId;
        to: ServerId;
    };
    export type forgetLeader = {
        type: "forgetLeader";
        server: ServerId;
    };
    export type compact = {
        type: "compact";
        server: ServerId;
    };
    export type requestSnapshot = {
        type: "requestSnapshot";
        server: ServerId;
    };
    export type packet = {
        type: "packet";
        packet: number;
        act: PacketAct;
    };
    export type makeMistakes = {
        type: "makeMistakes";
        server: ServerId;
        mistakes: string[];
    };
    export type requests = {
        type: "requests";
        client: ClientId;
        server?: ServerId | null;
        ops: Op[];
        every?: Milliseconds | null;
    };
    export type giveUp = {
        type: "giveUp";
        client: ClientId;
    };
    export type setRetries = {
        type: "setRetries";
        client: ClientId;
        retries: Retries;
    };
    export type attack = {
        type: "attack";
        from: ServerId;
        to: ServerId;
        attack: Attack;
    };
    export type protect = {
        type: "protect";
        by: Protection;
    };
    export type changeLocally = {
        type: "changeLocally";
        server: ServerId;
        change: LocalChange;
    };
    export type delay = {
        type: "delay";
        from: ServerId;
        to: ServerId;
        both?: boolean;
        classes: PacketClass[];
        by: Milliseconds;
    };
    export type enqueue = {
        type: "enqueue";
        client?: ClientId | null;
        server?: ServerId | null;
        op: Op;
    };
}
export type Command =
| Command.crash
| Command.restart
| Command.timeOut
| Command.request
| Command.cut
| Command.heal
| Command.partition
| Command.healAll
| Command.setLink
| Command.setAllLinks
| Command.isolate
| Command.clog
| Command.unclog
| Command.filter
| Command.kill
| Command.crashAfter
| Command.pause
| Command.resume
| Command.wipe
| Command.setDisk
| Command.flipBit
| Command.setClock
| Command.jumpClock
| Command.configure
| Command.addServer
| Command.changeMembership
| Command.leaveJoint
| Command.transfer
| Command.forgetLeader
| Command.compact
| Command.requestSnapshot
| Command.packet
| Command.makeMistakes
| Command.requests
| Command.giveUp
| Command.setRetries
| Command.attack
| Command.protect
| Command.changeLocally
| Command.delay
| Command.enqueue;
declare namespace PacketAct {
    export type drop = {
        type: "drop";
    };
    export type double = {
        type: "double";
    };
    export type hold = {
        type: "hold";
    };
    export type release = {
        type: "release";
    };
    export type delay = {
        type: "delay";
        by: Milliseconds;
    };
    export type deliver = {
        type: "deliver";
    };
}
export type PacketAct =
| PacketAct.drop
| PacketAct.double
| PacketAct.hold
| PacketAct.release
| PacketAct.delay
| PacketAct.deliver;
export interface Timed {
    at: Milliseconds;
    command: Command;
}
export type Op =
| {
    type: "put";
    key: string;
    value: string;
}
| {
    type: "get";
    key: string;
}
| {
    type: "delete";
    key: string;
}
| {
    type: "compareAndSet";
    key: string;
    expected?: string | null | undefined;
    value: string;
}
| {
    type: "increment";
    key: string;
    by: number;
}
| {
    type: "read";
    key: string;
    by: ReadBy;
};
export type ReadBy =
| "index"
| "lease"
| "nothing";
declare namespace Change {
    export type addVoter = {
        type: "addVoter";
        server: ServerId;
    };
    export type addLearner = {
        type: "addLearner";
        server: ServerId;
    };
    export type remove = {
        type: "remove";
        server: ServerId;
    };
    export type setContext = {
        type: "setContext";
        server: ServerId;
        context: number[];
    };
}
export type Change =
| Change.addVoter
| Change.addLearner
| Change.remove
| Change.setContext;
export type Transition =
| "auto"
| "joint"
| "jointUntilLeft";
declare namespace LocalChange {
    export type sell = {
        type: "sell";
        from: Tickets;
        count: number;
    };
    export type give = {
        type: "give";
        to: ServerId;
        count: number;
    };
    export type add = {
        type: "add";
        element: string;
    };
    export type remove = {
        type: "remove";
        element: string;
    };
    export type set = {
        type: "set";
        key: string;
        value: string | null;
    };
    export type forgetRemoved = {
        type: "forgetRemoved";
    };
}
export type LocalChange =
| LocalChange.sell
| LocalChange.give
| LocalChange.add
| LocalChange.remove
| LocalChange.set
| LocalChange.forgetRemoved;
export type Tickets =
| "counter"
| "shares";
export type Retries =
| "never"
| "plain"
| "session";
export interface SimulationOptions {
    seed?: SeedInput;
    servers?: number;
    clients?: number;
    raft?: RaftSettings;
    link?: LinkSettings;
    disk?: DiskSettings;
    initial?: Initial[];
    requestTimeout?: Milliseconds;
    retries?: Retries;
    sessionsMax?: number;
    hosts?: HostSettings[];
    lateCopies?: Share;
    clientsFollowLeader?: boolean;
}
export interface RaftSettings {
    electionTimeoutMin?: Milliseconds;
    electionTimeoutMax?: Milliseconds;
    heartbeatInterval?: Milliseconds;
    appendEntriesMax?: number;
    appendBytesMax?: number;
    inFlightBytesMax?: number;
    commandBytesMax?: number;
    uncommittedBytesMax?: number;
    unappliedBytesMax?: number;
    clockDriftMax?: Share;
    inFlightAppendsMax?: number;
    preVote?: boolean;
    leaderStickiness?: boolean;
    leases?: boolean;
    checkQuorum?: boolean;
    changesNeedMajority?: boolean;
    priority?: number;
    backoffDoublingsMax?: number;
    noOpOnElection?: boolean;
    useRejectHints?: boolean;
    forwardProposals?: boolean;
    snapshotAfterEntries?: number | null;
    snapshotAfterBytes?: number | null;
    keepCompactedEntries?: number;
    mistakes?: string[];
}
export interface LinkSettings {
    latencyMin?: Milliseconds;
    latencyMax?: Milliseconds;
    spread?: Spread;
    loss?: Share;
    duplicates?: Share;
    overtaking?: Share;
    bytesPerSecond?: number | null;
    queueBytesMax?: number | null;
}
export type Spread =
| "even"
| "longTail";
export interface DiskSettings {
    writeMin?: Milliseconds;
    writeMax?: Milliseconds;
    syncMin?: Milliseconds;
    syncMax?: Milliseconds;
    torn?: Share;
    lies?: boolean;
    stalled?: boolean;
    full?: boolean;
}
export interface HostSettings {
    turnMax?: Milliseconds;
    blocksOnWrites?: boolean;
    readsClockEarly?: boolean;
    applyMax?: Milliseconds;
    snapshotEvery?: number | null;
    chunkBytes?: number;
    readMax?: Milliseconds;
    failingSnapshots?: number;
    stopsIfRemoved?: boolean;
}
export interface Run {
    setup: Setup;
    commands: Timed[];
}
export interface Comparison {
    likeness: Likeness;
    words: string;
    warns: boolean;
}
export type Likeness =
| "same"
| "different"
| "unknown";
export interface Initial {
    server: ServerId;
    term: number;
    vote?: ServerId | null;
    commit?: number;
    membership?: InitialMembership | null;
    log: InitialEntry[];
}
export interface View {
    now: Milliseconds;
    step: number;
    records: number;
    hash: string;
    servers: Server[];
    packets: Packet[];
    cuts: Cut[];
    links: Link[];
    requests: ClientRequest[];
    checks: Check[];
    violations: Violation[];
    merged: Local;
    mergeBytes: MergeBytes;
}
export interface Server {
    id: ServerId;
    role: Role | null;
    term: number;
    vote: ServerId | null;
    leader: ServerId | null;
    commitIndex: number;
    appliedIndex: number;
    base: EntryId;
    log: LogEntry[];
    deadline: Deadline | null;
    votes: Vote[];
    followers: Follower[];
    lease: Milliseconds | null;
    membership: Membership;
    writes: number;
    state: Record<string, string>;
    boots: number;
    paused: boolean;
    clock: Clock;
    disk: Required<DiskSettings>;
    corruption: string | null;
    local: Local;
}
export interface Clock {
    reads: Milliseconds;
    drift: Share;
}
export interface LogEntry {
    op: Op | null;
    membership: Membership | null;
    command: string | null;
    durable: boolean;
    committed: boolean;
    applied: boolean;
    index: number;
    term: number;
}
export interface Vote {
    from: ServerId;
    granted: boolean;
}
export interface Follower {
    id: ServerId;
    matchIndex: number;
    nextIndex: number;
    progress: Progress;
    inFlight: number;
    inFlightBytes: number;
    lastContact: Milliseconds | null;
    active: boolean;
    snapshot: EntryId | null;
}
declare namespace Progress {
    export type probe = {
        type: "probe";
        waiting: boolean;
    };
    export type replicate = {
        type: "replicate";
    };
    export type snapshot = {
        type: "snapshot";
        last: EntryId;
        acknowledged: number;
        waiting: boolean;
    };
}
export type Progress =
| Progress.probe
| Progress.replicate
| Progress.snapshot;
export interface Local {
    unsold: number;
    unsoldShares: number;
    share: number;
    set: string[];
    map: Record<string, string>;
    tombstones: number;
}
export interface MergeBytes {
    changes: number;
    hashes: number;
    everything: number;
}
export interface Packet {
    id: number;
    from: Address;
    to: Address;
    sent: Milliseconds;
    arrives: Milliseconds;
    lost: Milliseconds | null;
    held: Milliseconds | null;
    bytes: number;
    kind: PacketKind;
    term: number | null;
}
declare namespace PacketKind {
    export type voteRequest = {
        type: "voteRequest";
    };
    export type voteReply = {
        type: "voteReply";
        granted: boolean;
    };
    export type preVoteRequest = {
        type: "preVoteRequest";
    };
    export type preVoteReply = {
        type: "preVoteReply";
        granted: boolean;
    };
    export type snapshot = {
        type: "snapshot";
        done: boolean;
    };
    export type snapshotReply = {
        type: "snapshotReply";
    };
    export type readRequest = {
        type: "readRequest";
    };
    export type readReply = {
        type: "readReply";
    };
    export type timeoutNow = {
        type: "timeoutNow";
    };
    export type append = {
        type: "append";
        entries: number;
    };
    export type heartbeat = {
        type: "heartbeat";
    };
    export type appendReply = {
        type: "appendReply";
        accepted: boolean;
    };
    export type request = {
        type: "request";
    };
    export type answer = {
        type: "answer";
        done: boolean;
    };
    export type proposalRequest = {
        type: "proposalRequest";
    };
    export type proposalReply = {
        type: "proposalReply";
        appended: boolean;
    };
    export type snapshotRequest = {
        type: "snapshotRequest";
    };
    export type removed = {
        type: "removed";
    };
    export type changes = {
        type: "changes";
    };
    export type merged = {
        type: "merged";
    };
}
export type PacketKind =
| PacketKind.voteRequest
| PacketKind.voteReply
| PacketKind.preVoteRequest
| PacketKind.preVoteReply
| PacketKind.snapshot
| PacketKind.snapshotReply
| PacketKind.readRequest
| PacketKind.readReply
| PacketKind.timeoutNow
| PacketKind.append
| PacketKind.heartbeat
| PacketKind.appendReply
| PacketKind.request
| PacketKind.answer
| PacketKind.proposalRequest
| PacketKind.proposalReply
| PacketKind.snapshotRequest
| PacketKind.removed
| PacketKind.changes
| PacketKind.merged;
export type PacketClass =
| "voteRequest"
| "voteReply"
| "preVoteRequest"
| "preVoteReply"
| "append"
| "heartbeat"
| "appendReply"
| "snapshot"
| "snapshotReply"
| "readRequest"
| "readReply"
| "timeoutNow"
| "request"
| "answer"
| "proposalRequest"
| "proposalReply"
| "snapshotRequest"
| "removed"
| "changes"
| "merged";
export interface Cut {
    from: ServerId;
    to: ServerId;
}
export interface Link {
    from: ServerId;
    to: ServerId;
    clogged: boolean;
    filtered: PacketClass[];
    delayed: PacketClass[];
    delay: Milliseconds;
    settings: Required<LinkSettings>;
}
export type Role =
| "follower"
| "preCandidate"
| "candidate"
| "leader";
export interface EntryId {
    index: number;
    term: number;
}
export interface Deadline {
    at: Milliseconds;
    since: Milliseconds;
    timer: Timer;
}
export type Timer =
| "election"
| "heartbeat"
| "checkQuorum"
| "read"
| "transfer"
| "forward";
export interface Membership {
    voters: ServerId[];
    outgoing: ServerId[];
    learners: ServerId[];
    learnersNext: ServerId[];
    autoLeave: boolean;
    contexts: MemberContext[];
}
export interface MemberContext {
    server: ServerId;
    context: number[];
}
export interface ClientRequest {
    id: number;
    client: ClientId;
    op: Op;
    server: ServerId;
    direct: boolean;
    tries: number;
    asked: Milliseconds;
    status: RequestStatus;
}
declare namespace Answer {
    export type committed = {
        type: "committed";
        entry: EntryId;
        result: OpResult;
    };
    export type read = {
        type: "read";
        server: ServerId;
        index: number;
        result: OpResult;
    };
    export type opened = {
        type: "opened";
        entry: EntryId;
        session: number;
    };
    export type notLeader = {
        type: "notLeader";
        server: ServerId;
        leader: ServerId | null;
    };
    export type busy = {
        type: "busy";
        server: ServerId;
    };
    export type down = {
        type: "down";
        server: ServerId;
    };
    export type superseded = {
        type: "superseded";
        entry: EntryId;
        by: number;
    };
    export type noLeases = {
        type: "noLeases";
        server: ServerId;
    };
    export type readFailed = {
        type: "readFailed";
        server: ServerId;
        reason: ReadFailure;
    };
    export type sessionEnded = {
        type: "sessionEnded";
        entry: EntryId;
    };
}
export type Answer =
| Answer.committed
| Answer.read
| Answer.opened
| Answer.notLeader
| Answer.busy
| Answer.down
| Answer.superseded
| Answer.noLeases
| Answer.readFailed
| Answer.sessionEnded;
export type OpResult =
| {
    type: "done";
}
| {
    type: "value";
    value: string | null;
}
| {
    type: "swapped";
    swapped: boolean;
}
| {
    type: "number";
    number: string;
}
| {
    type: "notANumber";
};
export type ReadFailure =
| "leaderLost"
| "timedOut";
export interface Events {
    events: ClusterEvent[];
    next: number;
}
declare namespace TraceEvent {
    export type commanded = {
        type: "commanded";
        command: Command;
    };
    export type commandRefused = {
        type: "commandRefused";
        command: Command;
        code: ErrorCode;
        message: string;
    };
    export type started = {
        type: "started";
        server: ServerId;
        lastIndex: number;
        term: number;
        vote: ServerId | null;
        commitIndex: number;
    };
    export type crashed = {
        type: "crashed";
        server: ServerId;
        lostWrites: number;
    };
    export type tornWriteDropped = {
        type: "tornWriteDropped";
        server: ServerId;
    };
    export type startRefused = {
        type: "startRefused";
        server: ServerId;
        reason: string;
    };
    export type diskFull = {
        type: "diskFull";
        server: ServerId;
    };
    export type sent = {
        type: "sent";
        packet: number;
        from: Address;
        to: Address;
        kind: PacketKind;
        term: number | null;
    };
    export type delivered = {
        type: "delivered";
        packet: number;
        to: Address;
    };
    export type lost = {
        type: "lost";
        packet: number;
        reason: LossReason;
    };
    export type doubled = {
        type: "doubled";
        packet: number;
        copy: number;
    };
    export type rejected = {
        type: "rejected";
        server: ServerId;
        reason: string;
    };
    export type timerFired = {
        type: "timerFired";
        server: ServerId;
        timer: Timer;
    };
    export type writeBegan = {
        type: "writeBegan";
        server: ServerId;
        write: WriteId;
        hardState: boolean;
        entries: number;
    };
    export type writeDurable = {
        type: "writeDurable";
        server: ServerId;
        write: WriteId;
    };
    export type snapshotBegan = {
        type: "snapshotBegan";
        server: ServerId;
        through: number;
    };
    export type snapshotDurable = {
        type: "snapshotDurable";
        server: ServerId;
        through: number;
    };
    export type applied = {
        type: "applied";
        server: ServerId;
        first: number;
        last: number;
    };
    export type timedOut = {
        type: "timedOut";
        client: ClientId;
        request: number;
    };
    export type retried = {
        type: "retried";
        client: ClientId;
        request: number;
        server: ServerId;
    };
    export type sessionOpened = {
        type: "sessionOpened";
        client: ClientId;
        session: number;
    };
    export type answered = {
        type: "answered";
        client: ClientId;
        request: number;
        answer: Answer;
    };
    export type violated = {
        type: "violated";
        violation: Violation;
    };
    export type asked = {
        type: "asked";
        client: ClientId;
        request: number;
        op: Op;
    };
    export type overheard = {
        type: "overheard";
        from: ServerId;
        to: ServerId;
        text: string;
    };
    export type snapshotFailed = {
        type: "snapshotFailed";
        server: ServerId;
        through: number;
    };
    export type called = {
        type: "called";
        server: ServerId;
        what: string;
    };
    export type noted = {
        type: "noted";
        server: ServerId;
        what: string;
    };
}
export type TraceEvent =
| TraceEvent.commanded
| TraceEvent.commandRefused
| TraceEvent.started
| TraceEvent.crashed
| TraceEvent.tornWriteDropped
| TraceEvent.startRefused
| TraceEvent.diskFull
| TraceEvent.sent
| TraceEvent.delivered
| TraceEvent.lost
| TraceEvent.doubled
| TraceEvent.rejected
| TraceEvent.timerFired
| TraceEvent.writeBegan
| TraceEvent.writeDurable
| TraceEvent.snapshotBegan
| TraceEvent.snapshotDurable
| TraceEvent.applied
| TraceEvent.timedOut
| TraceEvent.retried
| TraceEvent.sessionOpened
| TraceEvent.answered
| TraceEvent.violated
| TraceEvent.asked
| TraceEvent.overheard
| TraceEvent.snapshotFailed
| TraceEvent.called
| TraceEvent.noted;
export type LossReason =
| "cut"
| "chance"
| "receiverDown"
| "filtered"
| "queueFull"
| "dropped"
| "forged"
| "repeated"
| "unexplained";
export interface WriteId {
    boot: number;
    sequence: number;
}
declare namespace NodeEvent {
    export type termAdvanced = {
        type: "termAdvanced";
        from: number;
        to: number;
        by: ServerId;
    };
    export type preVoteStarted = {
        type: "preVoteStarted";
        term: number;
        reason: ElectionReason;
    };
    export type electionStarted = {
        type: "electionStarted";
        term: number;
        reason: ElectionReason;
        attempt: number;
    };
    export type voteGranted = {
        type: "voteGranted";
        to: ServerId;
        term: number;
    };
    export type preVoteGranted = {
        type: "preVoteGranted";
        to: ServerId;
        term: number;
    };
    export type voteIgnored = {
        type: "voteIgnored";
        from: ServerId;
        term: number;
        leader: ServerId | null;
    };
    export type leaderForgotten = {
        type: "leaderForgotten";
        leader: ServerId;
    };
    export type voteRefused = {
        type: "voteRefused";
        to: ServerId;
        reason: VoteRefusal;
    };
    export type voteCounted = {
        type: "voteCounted";
        from: ServerId;
        granted: boolean;
        votes: number;
        needed: number;
    };
    export type becameLeader = {
        type: "becameLeader";
        term: number;
    };
    export type steppedDown = {
        type: "steppedDown";
        was: Role;
        term: number;
        reason: StepDownReason;
    };
    export type leaderFound = {
        type: "leaderFound";
        leader: ServerId;
        term: number;
    };
    export type appended = {
        type: "appended";
        first: number;
        last: EntryId;
    };
    export type truncated = {
        type: "truncated";
        first: number;
        last: EntryId;
        by: EntryId;
    };
    export type appendRefused = {
        type: "appendRefused";
        leader: ServerId;
        prev: EntryId;
        hint: EntryId;
    };
    export type matched = {
        type: "matched";
        peer: ServerId;
        matchIndex: number;
    };
    export type backtracked = {
        type: "backtracked";
        peer: ServerId;
        from: number;
        to: number;
    };
    export type committed = {
        type: "committed";
        through: EntryId;
    };
    export type compacted = {
        type: "compacted";
        through: EntryId;
    };
    export type snapshotInstalled = {
        type: "snapshotInstalled";
        last: EntryId;
        keepSuffix: boolean;
    };
    export type membershipChanged = {
        type: "membershipChanged";
        membership: Membership;
    };
    export type transferStarted = {
        type: "transferStarted";
        to: ServerId;
    };
    export type transferEnded = {
        type: "transferEnded";
        to: ServerId;
        end: TransferEnd;
    };
    export type staleIgnored = {
        type: "staleIgnored";
        from: ServerId;
        term: number;
    };
    export type preVoteCounted = {
        type: "preVoteCounted";
        from: ServerId;
        granted: boolean;
        votes: number;
        needed: number;
    };
    export type proposalForwarded = {
        type: "proposalForwarded";
        to: ServerId;
    };
    export type snapshotRequested = {
        type: "snapshotRequested";
        by: ServerId;
        least: number;
    };
    export type removed = {
        type: "removed";
        entry: EntryId;
    };
    export type peerLostData = {
        type: "peerLostData";
        peer: ServerId;
        acknowledged: number;
        has: EntryId;
    };
}
export type NodeEvent =
| NodeEvent.termAdvanced
| NodeEvent.preVoteStarted
| NodeEvent.electionStarted
| NodeEvent.voteGranted
| NodeEvent.preVoteGranted
| NodeEvent.voteIgnored
| NodeEvent.leaderForgotten
| NodeEvent.voteRefused
| NodeEvent.voteCounted
| NodeEvent.becameLeader
| NodeEvent.steppedDown
| NodeEvent.leaderFound
| NodeEvent.appended
| NodeEvent.truncated
| NodeEvent.appendRefused
| NodeEvent.matched
| NodeEvent.backtracked
| NodeEvent.committed
| NodeEvent.compacted
| NodeEvent.snapshotInstalled
| NodeEvent.membershipChanged
| NodeEvent.transferStarted
| NodeEvent.transferEnded
| NodeEvent.staleIgnored
| NodeEvent.preVoteCounted
| NodeEvent.proposalForwarded
| NodeEvent.snapshotRequested
| NodeEvent.removed
| NodeEvent.peerLostData;
export type ElectionReason =
| "timeout"
| "requested"
| "transfer";
declare namespace VoteRefusal {
    export type staleTerm = {
        type: "staleTerm";
        candidate: number;
        ours: number;
    };
    export type alreadyVoted = {
        type: "alreadyVoted";
        to: ServerId;
    };
    export type logBehind = {
        type: "logBehind";
        candidate: EntryId;
        ours: EntryId;
    };
    export type outranked = {
        type: "outranked";
        candidate: number;
        ours: number;
    };
}
export type VoteRefusal =
| VoteRefusal.staleTerm
| VoteRefusal.alreadyVoted
| VoteRefusal.logBehind
| VoteRefusal.outranked;
declare namespace StepDownReason {
    export type higherTerm = {
        type: "higherTerm";
        from: ServerId;
    };
    export type leaderFound = {
        type: "leaderFound";
        leader: ServerId;
    };
    export type quorumLost = {
        type: "quorumLost";
    };
    export type diskStalled = {
        type: "diskStalled";
    };
    export type removed = {
        type: "removed";
    };
}
export type StepDownReason =
| StepDownReason.higherTerm
| StepDownReason.leaderFound
| StepDownReason.quorumLost
| StepDownReason.diskStalled
| StepDownReason.removed;
export type TransferEnd =
| "timedOut"
| "notVoter";
export type Rule =
| "electionSafety"
| "leaderAppendOnly"
| "logMatching"
| "leaderCompleteness"
| "stateMachineSafety"
| "committedIsDurable"
| "nothingGoesBack"
| "oneVotePerTerm"
| "oneChangeAtATime"
| "handoverIsComplete"
| "equalStates"
| "snapshotIsPrefix"
| "exactlyOnce"
| "reportsAreAccepted"
| "leasesAreExclusive"
| "transfersGoOn"
| "linearizability"
| "removalsAreReal"
| "snapshotsAreNeeded"
| "changesKeepMajority";
export interface RuleInfo {
    rule: Rule;
    name: string;
    statement: string;
    source: string;
}
export interface Check {
    rule: Rule;
    count: number;
    undecided: number;
}
export interface Violation {
    rule: Rule;
    at: Milliseconds;
    after: EventId;
    servers: ServerId[];
    story: string;
}
export interface Branch {
    id: BranchId;
    name: string | null;
    parent: BranchId | null;
    from: Milliseconds;
    end: Milliseconds;
    active: boolean;
}
declare namespace Thing {
    export type cluster = {
        type: "cluster";
    };
    export type server = {
        type: "server";
        id: ServerId;
    };
    export type link = {
        type: "link";
        from: ServerId;
        to: ServerId;
    };
    export type packet = {
        type: "packet";
        id: number;
    };
    export type entry = {
        type: "entry";
        server: ServerId;
        index: number;
    };
    export type request = {
        type: "request";
        id: number;
    };
    export type violation = {
        type: "violation";
        number: number;
    };
}
export type Thing =
| Thing.cluster
| Thing.server
| Thing.link
| Thing.packet
| Thing.entry
| Thing.request
| Thing.violation;
export type Asks =
| "noLeader"
| "notLeader"
| "notCandidate"
| "leads"
| "candidate"
| "steppedDown"
| "votedNo"
| "down"
| "lags"
| "notCommitted"
| "notApplied"
| "notDurable"
| "gone"
| "sent"
| "lost"
| "held"
| "unanswered"
| "refused"
| "broken"
| "blocked";
export interface Question {
    asks: Asks;
    about: Thing;
}
export interface Explanation {
    question: string;
    at: Milliseconds;
    causes: Cause[];
}
export interface Cause {
    words: string;
    at: Milliseconds | null;
    event: EventId | null;
    about: Thing;
}
export interface Story {
    sentence: string;
    detail: string;
    meter: Meter | null;
    client: StoryClient | null;
    messages: StoryMessage[];
}
export interface Meter {
    counts: "votes" | "preVotes" | "copies" | "reach" | "group";
    label: string;
    term: number;
    rows: MeterRow[];
}
export interface MeterRow {
    name: string | null;
    counted: ServerId[];
    voters: number;
    needed: number;
    goal: string;
}
export interface StoryClient {
    id: ClientId;
    text: string;
    status: "waiting" | "done" | "refused" | "unknown";
}
export interface StoryMessage {
    packet: number;
    text: string | null;
}
export interface ScenarioOutcome {
    number: number;
    title: string;
    chapter: string;
    look: string;
    failure: ScenarioFailure | null;
}
export interface ScenarioFailure {
    place: string;
    line: number;
    at: Milliseconds;
    reason: string;
}
export interface ViewOptions {
    last?: number;
}
export interface Losses {
    spare: number;
    words: string;
}
export interface Plan {
    steps: string[];
    spare: number;
}
export interface TakenStep {
    at: Milliseconds;
    words: string;
}
export interface Hindsight {
    outcome: string;
    at: Milliseconds;
    turns: TurningPoint[];
}
export interface TurningPoint {
    at: Milliseconds;
    words: string;
    before: number;
    after: number;
}
export interface BenchOptions {
    servers?: number;
    latency?: Milliseconds;
    write?: Milliseconds;
    processor?: Milliseconds;
    bytesPerSecond?: number | null;
    valueBytes?: number;
}
export interface ElectionTimes {
    electionTimeoutMin: Milliseconds;
    electionTimeoutMax: Milliseconds;
    times: Milliseconds[];
}
export interface WriteTimes {
    name: string;
    clients: number;
    perSecond: number;
    half: Milliseconds;
    percent99: Milliseconds;
}
export type ErrorCode =
| "not-initialized"
| "load-failed"
| "not-plain-data"
| "malformed-options"
| "malformed-command"
| "malformed-scenario"
| "malformed-run"
| "malformed-link"
| "malformed-question"
| "malformed-whiteboard"
| "not-so"
| "not-a-number"
| "not-a-string"
| "out-of-range"
| "unknown-server"
| "unknown-client"
| "unknown-event"
| "unknown-branch"
| "active-branch"
| "unknown-mistake"
| "unsafe-plan"
| "unknown-packet"
| "server-down"
| "server-up"
| "already-leader"
| "cannot-campaign"
| "client-busy"
| "server-paused"
| "server-not-paused"
| "refused"
| "nothing-to-compact"
| "too-many-servers"
| "nothing-written"
| "same-ends"
| "repeated-server"
| "one-group"
| "impossible-start"
| "in-the-past"
| "no-randomness"
| "freed"
| "no-simulation"
| "out-of-memory"
| "panic"
| "poisoned"
| "limit-reached"
| "unknown";
export interface WhiteboardAnswer {
    unread: WhiteboardUnread[];
    unused: WhiteboardUnused[];
    situation: string;
    verdict: string;
    cluster: string;
    possible: boolean | null;
    canWin: string[];
    canWinNow: string[];
    election: WhiteboardElection;
    entries: WhiteboardEntry[];
    allEntries: WhiteboardAllEntries;
    servers: WhiteboardServer[];
    origin: WhiteboardOrigin;
    assumptions: WhiteboardAssumption[];
    steps: WhiteboardStep[];
    step: number;
    messages: WhiteboardMessage[];
    firstIndex: number;
    question: string[];
}
export interface WhiteboardEntry {
    index: number;
    term: number;
    fate: Fate;
    committed: boolean;
    mayBeCommitted: boolean;
    holders: string[];
    headline: string;
    reason: string;
    commitment: string;
    lostBy: string[];
    committedBy: string[];
}
export type Fate =
| "safe"
| "open"
| "doomed"
| "unknown";
export interface WhiteboardServer {
    name: string;
    state: WhiteboardState;
    canWin: boolean | null;
    votes: WhiteboardVote[];
    headline: string;
    chances: string;
    reason: string;
    electedBy: string[];
    now: WhiteboardPresent;
}
export interface WhiteboardState {
    role: WhiteboardRole;
    term: number;
    vote: number | null;
    commit: number;
    log: WhiteboardCell[];
    group: number | null;
    isOutside: boolean;
    isStalled: boolean;
}
export type WhiteboardRole =
| "follower"
| "candidate"
| "leader"
| "down";
export interface WhiteboardCell {
    index: number;
    term: number;
    command: string;
    isCommitted: boolean;
    mayBeCommitted: boolean;
    isInSnapshot: boolean;
}
export interface WhiteboardVote {
    granted: boolean;
    reason: string;
}
export interface WhiteboardElection {
    headline: string;
    reason: string;
    withoutLeader: WhiteboardWithoutLeader | null;
}
export interface WhiteboardPresent {
    canWin: boolean | null;
    term: number;
    votes: number;
    needed: number;
    ballots: WhiteboardBallot[];
}
export interface WhiteboardBallot {
    stance: WhiteboardStance;
    reason: string;
}
export type WhiteboardStance =
| "grants"
| "refuses"
| "voted"
| "votedForOther"
| "crashed"
| "partitioned"
| "notMember"
| "unknown";
export interface WhiteboardUnread {
    line: number;
    text: string;
    reason: string;
    nearest: string | null;
    step: number;
}
export interface WhiteboardUnused {
    line: number;
    text: string;
}
export interface WhiteboardAllEntries {
    committed: string;
    safe: string;
    canBeLost: string;
}
export interface WhiteboardWithoutLeader {
    leader: string;
    canWin: string[];
}
export interface WhiteboardHarm {
    found: boolean | null;
    kind: WhiteboardHarmKind | null;
    verdict: string;
    reason: string;
    after: number;
    steps: string[];
    index: number | null;
    term: number | null;
    servers: number[];
    ownRule: WhiteboardOwnRule | null;
    bounds: string;
    prices: string[];
    states: number;
}
export type WhiteboardHarmKind =
| "twoLeaders"
| "lostEntry"
| "differentEntries";
export interface WhiteboardOwnRule {
    step: number;
    text: string;
    headline: string;
    reason: string;
}
export interface WhiteboardOrigin {
    headline: string;
    reason: string;
    history: string | null;
    entries: WhiteboardPlace[];
}
export interface WhiteboardPlace {
    server: number;
    index: number;
}
export interface WhiteboardAssumption {
    text: string;
    change: string;
}
export interface WhiteboardStep {
    line: number;
    text: string;
    note: string;
    outcome: WhiteboardOutcome;
    isUnread: boolean;
    sentences: string[];
}
export type WhiteboardOutcome =
| "played"
| "impossible"
| "notReached";
export interface WhiteboardMessage {
    from: string;
    to: string;
    text: string;
    words: string;
    delayed: boolean;
}
export interface WhiteboardExample {
    name: string;
    title: string;
    text: string;
}
export interface AskOptions {
    step?: number;
}
export interface HarmOptions {
    budget?: Milliseconds;
    memory?: number;
}
export interface TextOptions {
    topic?: Topic;
}
export interface MarkdownOptions {
    topic?: Topic;
    link?: string;
}
export type Milliseconds = number;
export type Share = number;
export type ServerId = number;
export type ClientId = number;
export type EventId = number;
export type BranchId = number;
export type Seed = number | string;
export type SeedInput = Seed | bigint;
export interface Run {
    check?: string;
}
export type ClusterEvent = EventHead & (TraceEvent | (NodeEvent & { server: ServerId }));
export interface EventHead {
    id: EventId;
    at: Milliseconds;
    cause: EventId | null;
}
export type RequestStatus = { type: "waiting" } | { type: "unknown"; at: Milliseconds } | (Answer & { at: Milliseconds });
export interface Setup extends Required<Omit<SimulationOptions, "seed" | "raft" | "link" | "disk" | "hosts" | "clientsFollowLeader">> {
    clientsFollowLeader?: boolean;
    seed: Seed;
    raft: Required<RaftSettings>;
    link: Required<LinkSettings>;
    disk: Required<DiskSettings>;
    hosts: Required<HostSettings>[];
}
export interface InitialMembership {
    voters: ServerId[];
    learners?: ServerId[];
}
export interface InitialEntry {
    term: number;
    op?: Op | null;
    membership?: InitialMembership | null;
}
export interface Goal {
    voters?: ServerId[];
    restart?: ServerId[];
}
export interface Created {
    at: Milliseconds;
    request: LiveRequest | null;
    server: ServerId | null;
}
export interface LiveRequest extends Readonly<ClientRequest> {
    readonly done: boolean;
    readonly ok: boolean;
    readonly value: string | null;
}
export interface RequestOptions {
    client?: ClientId;
    server?: ServerId;
}
export type Topic = "elections" | "origin" | "all" | EntryId;
export interface HarmResult extends WhiteboardHarm {
    toText(): string;
    toMarkdown(): string;
}
export interface Whiteboard extends WhiteboardAnswer {
    findHarm(options?: HarmOptions): HarmResult;
    toText(options?: TextOptions): string;
    toMarkdown(options?: MarkdownOptions): string;
    toMermaid(): string;
    toSVG(): string;
    toScenario(): string;
}
export interface Simulation {
    runUntil(condition: (simulation: Simulation) => boolean, options?: { limit?: Milliseconds; throws?: boolean }): boolean;
    dispatch(command: Command): Milliseconds;
    dispatch(command: Command, options: { created: true }): Created;
    write(key: string, value: string, options?: RequestOptions): LiveRequest;
    read(key: string, options?: RequestOptions & { by?: ReadBy }): LiveRequest;
    crash(server: ServerId): void;
    restart(server: ServerId): void;
    isolate(server: ServerId): void;
    rejoin(server: ServerId): void;
    subscribe(listener: (event: ClusterEvent) => void): () => void;
}
export class Simulation {
    free(): void;
    [Symbol.dispose](): void;
    advance(duration: Milliseconds): void;
    static benchElections(options?: BenchOptions): ElectionTimes[];
    static benchWrites(options?: BenchOptions): WriteTimes[];
    carryOut(goal: Goal): TakenStep[];
    causes(event: EventId): ClusterEvent[];
    compareWithSaved(): Comparison | null;
    deleteBranch(branch: BranchId): void;
    dispatch(command: Command): Milliseconds;
    events(cursor?: number): Events;
    static fromFile(text: string): Simulation;
    static fromJSON(run: Run): Simulation;
    static fromScenario(text: string): Simulation;
    static fromURL(link: string): Simulation;
    static fromWhiteboard(text: string | readonly (readonly number[])[], options?: AskOptions): Simulation;
    hindsight(): Hindsight | null;
    losses(): Losses;
    constructor(options?: SimulationOptions);
    plan(goal: Goal): Plan;
    play(duration: Milliseconds): void;
    renameBranch(branch: BranchId, name?: string): void;
    request(id: number): ClientRequest | null;
    static rules(): RuleInfo[];
    schedule(at: Milliseconds, command: Command): void;
    seek(at: Milliseconds): void;
    stepBack(): boolean;
    stepForward(): boolean;
    story(): Story;
    switchBranch(branch: BranchId): void;
    toJSON(branch?: BranchId): Run;
    toScenario(): string;
    toURL(): string;
    view(options?: ViewOptions): View;
    why(question: Question): Explanation;
    readonly branches: Branch[];
    readonly end: Milliseconds;
    readonly hash: string;
    readonly leader: ServerId | null;
    readonly now: Milliseconds;
    readonly outcome: ScenarioOutcome | null;
    readonly seed: Seed;
}
export function whiteboardAnswer(text: any, moment: any): WhiteboardAnswer;
export function whiteboardExamples(): WhiteboardExample[];
export function whiteboardHarm(text: any, moment: any, options: any): [WhiteboardHarm, string, string];
export function whiteboardMarkdown(text: any, moment: any, options: any): string;
export function whiteboardMermaid(text: any, moment: any): string;
export function whiteboardSVG(text: any, moment: any): string;
export function whiteboardScenario(text: any, moment: any): string;
export function whiteboardText(text: any, moment: any, options: any): string;
