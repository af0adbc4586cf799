/* tslint:disable */
/* eslint-disable */
declare namespace Address {
    /** A server. */
    export type server = {
        type: "server";
        /** The server's ID. */
        id: ServerId;
    };
    /** A client. */
    export type client = {
        type: "client";
        /** The client's ID. */
        id: ClientId;
    };
}

/** The sender or receiver of a packet. */
export type Address =
| Address.server
| Address.client;

/**
 * An attack on a link. The attacker can read, change and send bytes, and has the key of another member.
 *
 * - `read`: Reads the last message.
 * - `change`: Changes the value in the last message with a command.
 * - `replay`: Sends the last message again.
 * - `term`: Sends a message with a much higher term.
 * - `vote`: Answers a vote request with a vote.
 * - `entry`: Sends an entry in the name of the sender, and claims that it is committed.
 */
export type Attack =
| "read"
| "change"
| "replay"
| "term"
| "vote"
| "entry";

/**
 * The protection of all messages between servers.
 *
 * - `none`: The servers believe every message.
 * - `checksum`: Each message has a checksum. It finds damage by chance, but an attacker can compute it, too.
 * - `channel`: An encrypted channel, which refuses everything that an attacker sends.
 */
export type Protection =
| "none"
| "checksum"
| "channel";

declare namespace Command {
    /** Cuts a server's power. Data that is not durable is lost. */
    export type crash = {
        type: "crash";
        /** The server. */
        server: ServerId;
    };
    /** Starts a server that is down from its disk. */
    export type restart = {
        type: "restart";
        /** The server. */
        server: ServerId;
    };
    /** Makes a server's election timer expire now. */
    export type timeOut = {
        type: "timeOut";
        /** The server. It must not be the leader. */
        server: ServerId;
    };
    /** Makes a client send a request. */
    export type request = {
        type: "request";
        /** The client. It must not be waiting for an answer. */
        client: ClientId;
        /** The server that the client asks, regardless of the answers. By default, the client looks for the leader. */
        server?: ServerId | null;
        /** The operation to request. */
        op: Op;
    };
    /** Cuts a link. Packets on the link and packets sent from now on are lost. */
    export type cut = {
        type: "cut";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to cut the other direction as well. Default: true. */
        both?: boolean;
    };
    /** Heals a link that is cut. */
    export type heal = {
        type: "heal";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to heal the other direction as well. Default: true. */
        both?: boolean;
    };
    /** Partitions the network. Servers can communicate if they share a group. A server in several groups is a bridge between them. Servers that are in no group form a group together. */
    export type partition = {
        type: "partition";
        /** The groups. Together with the group of unlisted servers, there must be at least two, and none may be empty. */
        groups: ServerId[][];
    };
    /** Heals all links that are cut. */
    export type healAll = {
        type: "healAll";
    };
    /** Changes the settings of a link. */
    export type setLink = {
        type: "setLink";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to change the other direction as well. Default: true. */
        both?: boolean;
        /** The settings to change. The others stay as they are. */
        settings: LinkSettings;
    };
    /** Changes the settings of all links between servers. */
    export type setAllLinks = {
        type: "setAllLinks";
        /** The settings to change. The others stay as they are. */
        settings: LinkSettings;
    };
    /** Cuts all links of a server, in both directions. */
    export type isolate = {
        type: "isolate";
        /** The server. */
        server: ServerId;
    };
    /** Clogs a link. Its packets stop moving, but are not lost. */
    export type clog = {
        type: "clog";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to clog the other direction as well. Default: true. */
        both?: boolean;
    };
    /** Lets the packets on a clogged link move again. */
    export type unclog = {
        type: "unclog";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to unclog the other direction as well. Default: true. */
        both?: boolean;
    };
    /** Drops packets of the given classes on a link. Replaces the link's earlier filter. */
    export type filter = {
        type: "filter";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to filter the other direction as well. Default: true. */
        both?: boolean;
        /** The classes to drop. An empty list removes the filter. */
        classes: PacketClass[];
    };
    /** Kills a server's process. Data in the disk's cache survives. */
    export type kill = {
        type: "kill";
        /** The server. */
        server: ServerId;
    };
    /** Cuts a server's power after a number of further outputs, such as messages and writes. */
    export type crashAfter = {
        type: "crashAfter";
        /** The server. */
        server: ServerId;
        /** The number of outputs. */
        outputs: number;
    };
    /** Pauses a server's process, which keeps its memory. */
    export type pause = {
        type: "pause";
        /** The server. */
        server: ServerId;
    };
    /** Resumes a paused server. */
    export type resume = {
        type: "resume";
        /** The server. */
        server: ServerId;
    };
    /** Erases the disk of a server that is down. */
    export type wipe = {
        type: "wipe";
        /** The server. */
        server: ServerId;
    };
    /** Changes the settings of a disk. */
    export type setDisk = {
        type: "setDisk";
        /** The server. */
        server: ServerId;
        /** The settings to change. The others stay as they are. */
        settings: DiskSettings;
    };
    /** Flips a bit on a disk. The server finds the damage at its next start. */
    export type flipBit = {
        type: "flipBit";
        /** The server. */
        server: ServerId;
        /** Selects the write that contains the entry at this index. By default, the last write is damaged. */
        index?: number | null;
    };
    /** Changes the drift of a server's clock. */
    export type setClock = {
        type: "setClock";
        /** The server. */
        server: ServerId;
        /** How much too fast the clock runs: 0.1 is 10 % too fast, and -0.1 is 10 % too slow. From -0.5 to 0.5. */
        drift: Share;
    };
    /** Sets a server's clock forward or back. */
    export type jumpClock = {
        type: "jumpClock";
        /** The server. */
        server: ServerId;
        /** The change in milliseconds, at most one hour. Negative values set the clock back. */
        by: Milliseconds;
    };
    /** Changes the settings of a server. They apply at once if the server is running and not paused, and otherwise at its next start. If one of them needs a restart, as leases do, all of them wait for it. */
    export type configure = {
        type: "configure";
        /** The server. */
        server: ServerId;
        /** The settings to change. The others stay as they are. */
        settings: RaftSettings;
    };
    /** Adds a new server with an empty disk. It takes part after a leader has added it to the cluster (`changeMembership`). */
    export type addServer = {
        type: "addServer";
    };
    /** Asks a leader to change the cluster's membership. */
    export type changeMembership = {
        type: "changeMembership";
        /** The leader. */
        server: ServerId;
        /** The changes, made in one step. */
        changes: Change[];
        /** The kind of transition. Default: `auto`. */
        how?: Transition;
    };
    /** Asks a leader to leave a joint membership. */
    export type leaveJoint = {
        type: "leaveJoint";
        /** The leader. */
        server: ServerId;
    };
    /** Asks a leader to transfer its leadership. */
    export type transfer = {
        type: "transfer";
        /** The leader. */
        server: ServerId;
        /** The server that is to lead next. */
        to: ServerId;
    };
    /** Makes a server forget its leader, so that it can vote at once. */
    export type forgetLeader = {
        type: "forgetLeader";
        /** The server. */
        server: ServerId;
    };
    /** Makes a server take a snapshot now and compact its log. */
    export type compact = {
        type: "compact";
        /** The server. */
        server: ServerId;
    };
    /** Makes a server request a snapshot from its leader, even if its log is complete. The snapshot replaces its state machine. */
    export type requestSnapshot = {
        type: "requestSnapshot";
        /** The server. */
        server: ServerId;
    };
    /** Acts on a single packet. */
    export type packet = {
        type: "packet";
        /** The packet. It must be in flight. */
        packet: number;
        /** The action. */
        act: PacketAct;
    };
    /** Makes a server break certain rules on purpose, and follow all others. This lasts across restarts. */
    export type makeMistakes = {
        type: "makeMistakes";
        /** The server. */
        server: ServerId;
        /** The mistakes to make, such as `commit-earlier-terms`. With an empty list, the server is correct again. */
        mistakes: string[];
    };
    /** Makes a client send several requests, one after the other. */
    export type requests = {
        type: "requests";
        /** The client. It must not be waiting for an answer. */
        client: ClientId;
        /** The server that the client asks, regardless of the answers. By default, the client looks for the leader. */
        server?: ServerId | null;
        /** The operations to request, in order: 1 to 10000. */
        ops: Op[];
        /** The interval between the requests. By default, the client waits for the answer to each request, or for its timeout, before it sends the next. */
        every?: Milliseconds | null;
    };
    /** Makes a client stop waiting for answers and drop its remaining operations. The outcome of its pending requests is unknown. */
    export type giveUp = {
        type: "giveUp";
        /** The client. */
        client: ClientId;
    };
    /** Changes how a client reacts if no answer arrives in time. */
    export type setRetries = {
        type: "setRetries";
        /** The client. */
        client: ClientId;
        /** The new reaction. */
        retries: Retries;
    };
    /** Attacks a link between two servers. */
    export type attack = {
        type: "attack";
        /** The server in whose name the attacker acts. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** The attack. */
        attack: Attack;
    };
    /** Protects all messages between servers from now on. */
    export type protect = {
        type: "protect";
        /** The protection. */
        by: Protection;
    };
    /** Changes a server's copy of the data beside Raft. The copies merge later. */
    export type changeLocally = {
        type: "changeLocally";
        /** The server. */
        server: ServerId;
        /** The change. */
        change: LocalChange;
    };
    /** Delays packets of the given classes on a link, so that others overtake them. Replaces the link's earlier delay. */
    export type delay = {
        type: "delay";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
        /** Whether to delay the other direction as well. Default: true. */
        both?: boolean;
        /** The classes to delay. An empty list removes the delay. */
        classes: PacketClass[];
        /** The additional time. */
        by: Milliseconds;
    };
}

/** A command that changes the simulation, such as `{ type: "crash", server: 1 }`. */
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
| Command.delay;

declare namespace PacketAct {
    /** Loses the packet. */
    export type drop = {
        type: "drop";
    };
    /** Makes the packet arrive twice. */
    export type double = {
        type: "double";
    };
    /** Holds the packet where it is. */
    export type hold = {
        type: "hold";
    };
    /** Lets a held packet move again. */
    export type release = {
        type: "release";
    };
    /** Delays the packet's arrival. */
    export type delay = {
        type: "delay";
        /** The additional delay in milliseconds. */
        by: Milliseconds;
    };
    /** Makes the packet arrive now. */
    export type deliver = {
        type: "deliver";
    };
}

/** A manual action on a packet. */
export type PacketAct =
| PacketAct.drop
| PacketAct.double
| PacketAct.hold
| PacketAct.release
| PacketAct.delay
| PacketAct.deliver;

/** A command and its time. */
export interface Timed {
    /** The time. At equal times, commands come before other events. */
    at: Milliseconds;
    /** The command. */
    command: Command;
}

/**
 * An operation on the replicated key-value store. Keys have 1 to 64 bytes, and values up to 64 bytes.
 *
 * - `put`: Sets the value of a key.
 * - `get`: Reads the value of a key through a log entry, like a write. The result is never stale.
 * - `delete`: Removes a key and its value.
 * - `compareAndSet`: Sets the value of a key if its current value is the expected one.
 * - `increment`: Adds to a number. A missing value counts as 0.
 * - `read`: Reads a value without a log entry, which is faster. `by` protects it against stale values.
 */
export type Op =
| {
    type: "put";
    /** The key: 1 to 100000 bytes. */
    key: string;
    /** The value: up to 100000 bytes. */
    value: string;
}
| {
    type: "get";
    /** The key: 1 to 100000 bytes. */
    key: string;
}
| {
    type: "delete";
    /** The key: 1 to 100000 bytes. */
    key: string;
}
| {
    type: "compareAndSet";
    /** The key: 1 to 100000 bytes. */
    key: string;
    /** The expected value: up to 64 bytes of UTF-8. `null` expects that the key has no value. */
    expected?: string | null | undefined;
    /** The new value: up to 100000 bytes. */
    value: string;
}
| {
    type: "increment";
    /** The key: 1 to 100000 bytes. */
    key: string;
    /** The amount to add: a safe integer. */
    by: number;
}
| {
    type: "read";
    /** The key: 1 to 100000 bytes. */
    key: string;
    /** The protection against stale values. */
    by: ReadBy;
};

/**
 * How a read without a log entry is protected against stale values.
 *
 * - `index`: The leader confirms with a majority that it still leads, and then reads (ReadIndex, §6.4 of the dissertation).
 * - `lease`: A leader that has heard from a majority recently reads at once, and relies on the clocks (§6.4.1). Servers with leases turned off refuse such reads.
 * - `nothing`: No protection. The server reads its own state, which may be stale.
 */
export type ReadBy =
| "index"
| "lease"
| "nothing";

declare namespace Change {
    /** Adds the server as a voter, or makes a learner a voter. */
    export type addVoter = {
        type: "addVoter";
        /** The server to add. */
        server: ServerId;
    };
    /** Adds the server as a learner, or makes a voter a learner. A learner gets the log and does not vote. */
    export type addLearner = {
        type: "addLearner";
        /** The server to add. */
        server: ServerId;
    };
    /** Removes the server from the cluster. */
    export type remove = {
        type: "remove";
        /** The server to remove. */
        server: ServerId;
    };
    /** Sets the context of a member: a few bytes for the program that runs it, such as its address. */
    export type setContext = {
        type: "setContext";
        /** The member. */
        server: ServerId;
        /** The bytes: 0 to 256 numbers from 0 to 255. An empty list removes the context. */
        context: number[];
    };
}

/** One part of a membership change. */
export type Change =
| Change.addVoter
| Change.addLearner
| Change.remove
| Change.setContext;

/**
 * The way from one membership to the next.
 *
 * - `auto`: Directly if at most one voter changes (§4.1 of the dissertation). Otherwise through a joint membership that the leader leaves automatically (§6).
 * - `joint`: Through a joint membership that the leader leaves automatically when it is committed.
 * - `jointUntilLeft`: Through a joint membership that lasts until the command `leaveJoint`.
 */
export type Transition =
| "auto"
| "joint"
| "jointUntilLeft";

declare namespace LocalChange {
    /** Sells tickets. */
    export type sell = {
        type: "sell";
        /** The way of counting. */
        from: Tickets;
        /** The number of tickets. */
        count: number;
    };
    /** Gives another server a part of this server's share of the tickets. */
    export type give = {
        type: "give";
        /** The other server. */
        to: ServerId;
        /** The number of tickets. */
        count: number;
    };
    /** Adds an element to the set. */
    export type add = {
        type: "add";
        /** The element: 1 to 64 bytes of UTF-8. */
        element: string;
    };
    /** Removes an element from the set. */
    export type remove = {
        type: "remove";
        /** The element: 1 to 64 bytes of UTF-8. */
        element: string;
    };
    /** Sets a key of the map, or removes it. */
    export type set = {
        type: "set";
        /** The key: 1 to 64 bytes of UTF-8. */
        key: string;
        /** The value: up to 64 bytes of UTF-8, or `null` to remove the key, which leaves a tombstone. */
        value: string | null;
    };
    /** Deletes the tombstones of the map on this server. A removed key comes back if another server still has it. */
    export type forgetRemoved = {
        type: "forgetRemoved";
    };
}

/** A change to one server's copy of the data beside Raft. The server asks no other one, and the copies merge later. */
export type LocalChange =
| LocalChange.sell
| LocalChange.give
| LocalChange.add
| LocalChange.remove
| LocalChange.set
| LocalChange.forgetRemoved;

/**
 * A way to count tickets without asking other servers.
 *
 * - `counter`: A plain counter. Two sides of a partition can sell the same ticket.
 * - `shares`: A bounded counter. Each server owns a share, and sells no more than that.
 */
export type Tickets =
| "counter"
| "shares";

/**
 * A client's reaction if no answer arrives in time.
 *
 * - `never`: Gives up, and treats the outcome as unknown.
 * - `plain`: Retries until an answer arrives, and doubles the timeout each time. The operation may be applied more than once.
 * - `session`: Opens a session, and retries with the same sequence number until an answer arrives. The operation is applied only once (§8; §6.3 of the dissertation).
 */
export type Retries =
| "never"
| "plain"
| "session";

/** The options of a simulation. Omitted options have their defaults. */
export interface SimulationOptions {
    /** The random seed. Default: a random one, which `simulation.seed` returns. */
    seed?: SeedInput;
    /** The number of servers: 1 to 51. Default: 5. */
    servers?: number;
    /** The number of clients: 1 to 9. Default: 3. */
    clients?: number;
    /** The Raft settings of all servers. */
    raft?: RaftSettings;
    /** The initial settings of the links between servers. Links to clients always keep these settings. */
    link?: LinkSettings;
    /** The initial settings of all disks. */
    disk?: DiskSettings;
    /** The initial disk contents. Servers that are not listed start with an empty disk. Default: an empty list. */
    initial?: Initial[];
    /** How long a client waits for an answer before it gives up or retries. Default: 10000 ms. */
    requestTimeout?: Milliseconds;
    /** The reaction of clients if no answer arrives in time. Default: `never`. */
    retries?: Retries;
    /** The maximum number of client sessions. Opening one more ends the least recently used session. Default: 1024. */
    sessionsMax?: number;
    /** The settings of the servers' hosts. The first item applies to server 1, the second to server 2, and the list repeats after its end. Default: an empty list, which gives every host the default settings. */
    hosts?: HostSettings[];
    /** The share of log messages between servers that arrive a second time, up to a minute later: 0 to 1. Other messages are copied more often. Default: 0. */
    lateCopies?: Share;
    /** Whether clients hear of each new leader. They then avoid a deposed one, and stop waiting for it one election timeout later. Requests to a chosen server are not affected. Default: true in a new simulation, and false in a stored run. */
    clientsFollowLeader?: boolean;
}

/** The Raft settings of a server. In options, omitted settings have their defaults: Raft as in Figure 2 of the paper, without later extensions. */
export interface RaftSettings {
    /** The shortest election timeout. A server that hears from no leader for an election timeout starts an election (§5.2). Default: 150 ms. */
    electionTimeoutMin?: Milliseconds;
    /** The longest election timeout. Each timeout is drawn at random between the two, so that servers seldom start elections together (§5.2, §9.3). Default: 300 ms. */
    electionTimeoutMax?: Milliseconds;
    /** The interval between a leader's heartbeats (§5.2). It must be shorter than the shortest election timeout. Default: 50 ms. */
    heartbeatInterval?: Milliseconds;
    /** The maximum number of entries in one message. Default: 64. */
    appendEntriesMax?: number;
    /** The maximum size of the commands in one message, in bytes. A single entry may be larger. Default: 1048576. */
    appendBytesMax?: number;
    /** The maximum size of the commands that are in flight to a follower, in bytes. One message may always be in flight. Default: 16777216. */
    inFlightBytesMax?: number;
    /** The maximum size of a command, in bytes. Default: 1048576. */
    commandBytesMax?: number;
    /** The memory limit for a leader's uncommitted entries, in bytes. Each entry counts as 64 bytes plus its command. Beyond the limit, clients get the answer `busy`. A leader without uncommitted entries always accepts a request. Default: 67108864. */
    uncommittedBytesMax?: number;
    /** The memory limit for entries that a leader has not applied, in bytes, counted in the same way. Beyond the limit, clients get the answer `busy`. Default: 67108864. */
    unappliedBytesMax?: number;
    /** The maximum error of a clock's speed at which leases are safe (§6.4.1 of the dissertation): 0 to 0.499999. Default: 0.01, which is 1 %. */
    clockDriftMax?: Share;
    /** The maximum number of messages with entries that are in flight to a follower. Default: 16. */
    inFlightAppendsMax?: number;
    /** Whether a server asks if it could win an election before it starts one (PreVote, §9.6 of the dissertation). A server that returns from a partition then does not raise the term of a healthy cluster. Default: false. */
    preVote?: boolean;
    /** Whether a server ignores vote requests if it heard from a leader within the shortest election timeout (§4.2.3 of the dissertation). A removed or partitioned server then cannot depose a healthy leader. Default: false. */
    leaderStickiness?: boolean;
    /** Whether a leader may answer reads by a lease, without asking the other servers (§6.4.1 of the dissertation). A server that has started or heard from a leader then neither votes nor starts an election for the shortest election timeout. Requires `leaderStickiness`. Default: false. */
    leases?: boolean;
    /** Whether a leader steps down if it has not heard from a majority for the shortest election timeout (§6.2 of the dissertation). Default: false. */
    checkQuorum?: boolean;
    /** Whether a leader refuses a membership change that would stop writes, because too few of the new voters answer it. Default: false. */
    changesNeedMajority?: boolean;
    /** The server's priority in elections: 0 to 4294967295. A server refuses a candidate of lower priority, unless the candidate's log is more up-to-date. Default: 0. */
    priority?: number;
    /** How many times the range of election timeouts may double while elections fail: 0 to 32. Default: 0. */
    backoffDoublingsMax?: number;
    /** Whether a new leader starts its term with an empty entry (§8). Default: true. */
    noOpOnElection?: boolean;
    /** Whether a leader uses the follower's hint to find the point where their logs match. Otherwise, it goes back by one entry at a time (§5.3). Default: true. */
    useRejectHints?: boolean;
    /** Whether a follower forwards clients' requests to the leader. Otherwise, it refuses them and names the leader. Default: false. */
    forwardProposals?: boolean;
    /** The number of applied entries after which a server takes a snapshot and deletes the old part of its log (§7), or `null` for no limit. Default: `null`. */
    snapshotAfterEntries?: number | null;
    /** The size of the commands in the log at which a server takes a snapshot, in bytes, or `null` for no limit. Default: `null`. */
    snapshotAfterBytes?: number | null;
    /** The number of entries that a server keeps in memory although a snapshot covers them: 0 to 4294967295. A follower that lacks only some of them gets entries instead of a snapshot. Default: 0. */
    keepCompactedEntries?: number;
    /** The mistakes that the servers make on purpose, such as `commit-earlier-terms`. Default: none. */
    mistakes?: string[];
}

/** The settings of one direction of a link. In options, omitted settings have their defaults. */
export interface LinkSettings {
    /** The shortest latency of a packet. Default: 8 ms. */
    latencyMin?: Milliseconds;
    /** The longest latency of a packet, without the time in the queue. Default: 16 ms. */
    latencyMax?: Milliseconds;
    /** The distribution of latencies between the two. Default: `even`. */
    spread?: Spread;
    /** The share of packets that are lost: 0 to 1. Default: 0. */
    loss?: Share;
    /** The share of packets that arrive twice: 0 to 1. Default: 0. */
    duplicates?: Share;
    /** The share of packets that may arrive out of order: 0 to 1. Default: 0. */
    overtaking?: Share;
    /** The bandwidth in bytes per second, or `null` for no limit. Packets wait in a queue while the line is busy. Default: `null`. */
    bytesPerSecond?: number | null;
    /** The maximum size of the queue in bytes, or `null` for no limit. A packet that does not fit is lost. Default: `null`. */
    queueBytesMax?: number | null;
}

/**
 * The distribution of a link's latencies between the shortest and the longest.
 *
 * - `even`: All latencies are equally likely.
 * - `longTail`: Most latencies are short, and a few are long. Half of them lie in the first sixteenth of the range, and one in forty in the last tenth.
 */
export type Spread =
| "even"
| "longTail";

/** The speed and the faults of a disk. In options, omitted settings have their defaults. A power failure loses all writes that are not durable. */
export interface DiskSettings {
    /** The shortest time until a write reaches the disk's cache. From then on, the write survives the end of the process. Default: 1 ms. */
    writeMin?: Milliseconds;
    /** The longest time until a write reaches the cache. Default: 3 ms. */
    writeMax?: Milliseconds;
    /** The shortest time from the cache to durable storage (`fsync`). From then on, the write survives a power failure. Default: 0. */
    syncMin?: Milliseconds;
    /** The longest time from the cache to durable storage. Default: 0. */
    syncMax?: Milliseconds;
    /** The share of power failures that leave some unfinished writes on the disk, and the next one in part: 0 to 1. Default: 0. */
    torn?: Share;
    /** Whether the disk reports a write as durable when it is only in the cache. A power failure then loses the write. Default: false. */
    lies?: boolean;
    /** Whether the disk is stalled, so that no write finishes. Default: false. */
    stalled?: boolean;
    /** Whether the disk is full. A server that has to write then stops. Default: false. */
    full?: boolean;
}

/** How a server's host program runs its Raft node. Every combination is correct. Omitted settings have their defaults. */
export interface HostSettings {
    /** The longest time for which the host collects inputs before it carries out the node's outputs. With 0, it does so after each input. Default: 0. */
    turnMax?: Milliseconds;
    /** Whether the process blocks during each write. Otherwise, another thread writes. Default: false. */
    blocksOnWrites?: boolean;
    /** Whether inputs that arrive during a write carry the time at which the write began. Default: false. */
    readsClockEarly?: boolean;
    /** The longest time that another thread needs to apply entries. With zero, the host applies them at once. Default: 0. */
    applyMax?: Milliseconds;
    /** The number of applied entries after which the host takes a snapshot on its own schedule, even while the leader is still sending the previous one. With `null`, it takes a snapshot when the node requests one. Default: `null`. */
    snapshotEvery?: number | null;
    /** The number of snapshot bytes in one message: 1 to 4294967295. Default: 256. */
    chunkBytes?: number;
    /** The longest time that other threads need to read a part of a snapshot from the disk. The shortest time is half of it. With zero, the host reads the part at once. Default: 0. */
    readMax?: Milliseconds;
    /** The number of snapshots that fail after each start of the server, for example because the disk has no space for them. Default: 0. */
    failingSnapshots?: number;
    /** Whether the host stops the server as soon as its node reports that it was removed. It does so once, and lets a server that was started again run. Default: false. */
    stopsIfRemoved?: boolean;
}

/** A saved run: the options with the seed, and the commands with their times. It is plain JSON, and produces the same events on every machine. */
export interface Run {
    /** The options of the simulation. */
    setup: Setup;
    /** The commands, ordered by time. */
    commands: Timed[];
}

/** The comparison of a stored run with the run that this version plays. */
export interface Comparison {
    /** The result. */
    likeness: Likeness;
    /** The result in sentences, for people. */
    words: string;
    /** Whether people should see `words` without asking. This is `false` for the same run, and for an ordinary run without a check. */
    warns: boolean;
}

/**
 * Whether this version plays a stored run like the version that saved it.
 *
 * - `same`: The run is the same, up to the time in the sentence.
 * - `different`: The run is different.
 * - `unknown`: The stored data does not tell.
 */
export type Likeness =
| "same"
| "different"
| "unknown";

/** The initial disk contents of a server. */
export interface Initial {
    /** The server. */
    server: ServerId;
    /** The server's term, at least that of its last entry. */
    term: number;
    /** The candidate that the server voted for in that term. Default: none. */
    vote?: ServerId | null;
    /** The server's commit index. Entries up to it are applied when the server starts. Default: 0. */
    commit?: number;
    /** The cluster's membership before the first entry. Default: all initial servers. */
    membership?: InitialMembership | null;
    /** The log, from index 1 on. */
    log: InitialEntry[];
}

/** The state of a simulation at one moment. */
export interface View {
    /** The current time. */
    now: Milliseconds;
    /** The number of steps so far. If it is unchanged, only `now` and the clocks can have changed. */
    step: number;
    /** The number of events so far. As a cursor for `events`, it selects the events after this view. */
    records: number;
    /** The hash of all events so far: 16 hexadecimal digits. */
    hash: string;
    /** The servers, starting with S1. */
    servers: Server[];
    /** The packets in flight, in the order in which they were sent. Lost packets stay until their planned arrival. */
    packets: Packet[];
    /** The links that are cut, with a separate item for each direction. */
    cuts: Cut[];
    /** The links that differ from their initial state, with a separate item for each direction. Cuts are in `cuts`. */
    links: Link[];
    /** The clients' requests, oldest first. */
    requests: ClientRequest[];
    /** The rules, with the number of checks of each. */
    checks: Check[];
    /** The rules that were broken. */
    violations: Violation[];
    /** The data beside Raft, after a merge of all copies. */
    merged: Local;
    /** The size of all messages about that data. */
    mergeBytes: MergeBytes;
}

/** The state of a server at one moment. */
export interface Server {
    /** The server's ID. */
    id: ServerId;
    /** The role. `null` while the server is down. */
    role: Role | null;
    /** The current term, or the durable one while the server is down. */
    term: number;
    /** The candidate that the server voted for in that term, or `null`. */
    vote: ServerId | null;
    /** The current leader, or `null` if the server does not know it. */
    leader: ServerId | null;
    /** The index of the last entry that the server knows to be committed. While the server is down, the index on its disk. */
    commitIndex: number;
    /** The last index that the server has applied. */
    appliedIndex: number;
    /** The last entry in the server's snapshot. The log starts after it. Without a snapshot, its index is 0. */
    base: EntryId;
    /** The log, or the log on disk while the server is down. */
    log: LogEntry[];
    /** The next timer, or `null` while the server is down. */
    deadline: Deadline | null;
    /** The votes that a candidate has received, including its own. */
    votes: Vote[];
    /** The leader's information about its followers. */
    followers: Follower[];
    /** The end of the leader's lease, or `null` if it has none. Until then, the leader may answer reads on its own. */
    lease: Milliseconds | null;
    /** The latest membership in the log, committed or not (§6). While the server is down, the latest on its disk. */
    membership: Membership;
    /** The number of unfinished writes to the disk. */
    writes: number;
    /** The contents of the state machine: the value of each key. */
    state: Record<string, string>;
    /** How many times the server has started. */
    boots: number;
    /** Whether the process is paused. */
    paused: boolean;
    /** The clock. */
    clock: Clock;
    /** The settings of the disk. */
    disk: Required<DiskSettings>;
    /** A description of the damage on the disk that kept the server from starting, or `null`. */
    corruption: string | null;
    /** The server's copy of the data beside Raft. */
    local: Local;
}

/** A server's clock. */
export interface Clock {
    /** The clock's reading. */
    reads: Milliseconds;
    /** How much too fast the clock runs: 0.1 is 10 % too fast, and -0.1 is 10 % too slow. */
    drift: Share;
}

/** An entry of a log. */
export interface LogEntry {
    /** The operation for the state machine. `null` for no-ops and entries about the cluster. */
    op: Op | null;
    /** The cluster's membership from this entry on, or `null` if the entry does not change it. */
    membership: Membership | null;
    /** A command of a real cluster, as text. Only recordings have such entries. */
    command: string | null;
    /** Whether this server has the entry on its disk. */
    durable: boolean;
    /** Whether any server has committed the entry. This server knows it once its `commitIndex` reaches the entry. */
    committed: boolean;
    /** Whether this server has applied the entry. */
    applied: boolean;
    /** The position in the log, counted from 1. */
    index: number;
    /** The term of the leader that created the entry. */
    term: number;
}

/** A server's answer to a vote request. */
export interface Vote {
    /** The server that answered. */
    from: ServerId;
    /** Whether it granted the vote. */
    granted: boolean;
}

/** A follower, from the point of view of its leader. */
export interface Follower {
    /** The follower's ID. */
    id: ServerId;
    /** The last index up to which the logs are known to match. */
    matchIndex: number;
    /** The index of the next entry to send. */
    nextIndex: number;
    /** How the leader sends its log to the follower. */
    progress: Progress;
    /** The number of messages with entries in flight to the follower. */
    inFlight: number;
    /** The size of the commands in these messages, in bytes. */
    inFlightBytes: number;
    /** The time of the follower's last answer to this leader, or `null` if there was none. */
    lastContact: Milliseconds | null;
    /** Whether the follower has answered since the leader last checked for a majority (§6.2 of the dissertation). */
    active: boolean;
    /** The last entry of the snapshot that the leader is sending, or `null` if it sends none. */
    snapshot: EntryId | null;
}

declare namespace Progress {
    /** The leader searches for the last index at which the logs agree. It sends one message with entries, then only heartbeats until the follower answers. */
    export type probe = {
        type: "probe";
        /** Whether that message is waiting for its answer. */
        waiting: boolean;
    };
    /** The logs agree. The leader sends messages without waiting for answers. */
    export type replicate = {
        type: "replicate";
    };
    /** The leader's log no longer has the entries that the follower needs, so the follower gets a snapshot (§7). */
    export type snapshot = {
        type: "snapshot";
        /** The last entry that the snapshot covers. */
        last: EntryId;
        /** The number of bytes that the follower has received. */
        acknowledged: number;
        /** Whether a chunk is being read from the disk, or is waiting for its answer. */
        waiting: boolean;
    };
}

/** How a leader replicates to a follower. */
export type Progress =
| Progress.probe
| Progress.replicate
| Progress.snapshot;

/** A copy of the data beside Raft. */
export interface Local {
    /** The number of tickets that the plain counter leaves. It is negative if too many were sold. */
    unsold: number;
    /** The number of tickets that nobody has sold from a share. */
    unsoldShares: number;
    /** The server's own share. Zero for the merged data. */
    share: number;
    /** The elements of the set, in ascending order. */
    set: string[];
    /** The value of each key of the map. */
    map: Record<string, string>;
    /** The number of removed keys that the map remembers. */
    tombstones: number;
}

/** The size of all messages about this data, in bytes. */
export interface MergeBytes {
    /** As sent: only the changes that the receiver has not acknowledged. */
    changes: number;
    /** The size of the same messages with a hash, and with all data only if the receiver's hash differs. */
    hashes: number;
    /** The size of the same messages with all data. */
    everything: number;
}

/** A packet in flight, or one that was lost. You can compute its position at any time from `sent` and `arrives`. */
export interface Packet {
    /** The packet's ID. */
    id: number;
    /** The sender. */
    from: Address;
    /** The receiver. */
    to: Address;
    /** The time of sending. */
    sent: Milliseconds;
    /** The planned time of arrival, also for lost packets. */
    arrives: Milliseconds;
    /** The time at which the packet was lost, or `null`. */
    lost: Milliseconds | null;
    /** The time since which the packet is held, or `null`. After its release, `sent` and `arrives` move by the duration of the hold. */
    held: Milliseconds | null;
    /** The size in bytes, with 40 bytes for the headers of the network. 0 if a recording does not tell it. */
    bytes: number;
    /** The kind of packet. */
    kind: PacketKind;
    /** The sender's term. `null` for packets that are not part of Raft. */
    term: number | null;
}

declare namespace PacketKind {
    /** A candidate requests a vote. */
    export type voteRequest = {
        type: "voteRequest";
    };
    /** The answer to a vote request. */
    export type voteReply = {
        type: "voteReply";
        /** Whether the vote was granted. */
        granted: boolean;
    };
    /** A server asks whether it could win an election. */
    export type preVoteRequest = {
        type: "preVoteRequest";
    };
    /** The answer to a PreVote request. */
    export type preVoteReply = {
        type: "preVoteReply";
        /** Whether the vote would be granted. */
        granted: boolean;
    };
    /** A leader sends a part of its snapshot. */
    export type snapshot = {
        type: "snapshot";
        /** Whether this is the last part. */
        done: boolean;
    };
    /** The answer to a part of a snapshot. */
    export type snapshotReply = {
        type: "snapshotReply";
    };
    /** A follower asks for the commit index, to answer a read. */
    export type readRequest = {
        type: "readRequest";
    };
    /** The answer to a read request. */
    export type readReply = {
        type: "readReply";
    };
    /** A leader transfers its leadership. */
    export type timeoutNow = {
        type: "timeoutNow";
    };
    /** A leader sends entries. */
    export type append = {
        type: "append";
        /** The number of entries. */
        entries: number;
    };
    /** A leader sends an append request without entries. */
    export type heartbeat = {
        type: "heartbeat";
    };
    /** The answer to entries or a heartbeat. */
    export type appendReply = {
        type: "appendReply";
        /** Whether the follower's log matches the leader's. */
        accepted: boolean;
    };
    /** A client sends a request. */
    export type request = {
        type: "request";
    };
    /** The answer to a client. */
    export type answer = {
        type: "answer";
        /** Whether the request succeeded. */
        done: boolean;
    };
    /** A follower forwards a proposal to the leader. */
    export type proposalRequest = {
        type: "proposalRequest";
    };
    /** The answer to a forwarded proposal. */
    export type proposalReply = {
        type: "proposalReply";
        /** Whether the leader has appended the proposal. */
        appended: boolean;
    };
    /** A follower requests a snapshot. */
    export type snapshotRequest = {
        type: "snapshotRequest";
    };
    /** A member tells a server that it was removed from the cluster. */
    export type removed = {
        type: "removed";
    };
    /** A server sends changes of the data beside Raft. */
    export type changes = {
        type: "changes";
    };
    /** The answer to such changes. */
    export type merged = {
        type: "merged";
    };
}

/** The kinds of packets, with details. */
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

/**
 * The kinds of packets, without details. Filters use them.
 *
 * - `voteRequest`: A request for a vote.
 * - `voteReply`: The answer to a vote request.
 * - `preVoteRequest`: A server asks whether it could win an election.
 * - `preVoteReply`: The answer to a PreVote request.
 * - `append`: Entries from the leader.
 * - `heartbeat`: An append request without entries.
 * - `appendReply`: The answer to entries or a heartbeat.
 * - `snapshot`: A part of a snapshot.
 * - `snapshotReply`: The answer to a part of a snapshot.
 * - `readRequest`: A follower asks for the commit index.
 * - `readReply`: The answer to a read request.
 * - `timeoutNow`: A leader transfers its leadership.
 * - `request`: A request from a client.
 * - `answer`: The answer to a client.
 * - `proposalRequest`: A follower forwards a proposal to the leader.
 * - `proposalReply`: The answer to a forwarded proposal.
 * - `snapshotRequest`: A follower requests a snapshot.
 * - `removed`: A member tells a server that it was removed from the cluster.
 * - `changes`: A server sends changes of the data beside Raft.
 * - `merged`: The answer to such changes.
 */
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

/** One direction of a link that is cut. */
export interface Cut {
    /** The sending server. */
    from: ServerId;
    /** The receiving server. */
    to: ServerId;
}

/** One direction of a link that differs from its initial state. */
export interface Link {
    /** The sending server. */
    from: ServerId;
    /** The receiving server. */
    to: ServerId;
    /** Whether the link is clogged: its packets do not move. */
    clogged: boolean;
    /** The kinds of packets that the link drops. */
    filtered: PacketClass[];
    /** The kinds of packets that the link delays. */
    delayed: PacketClass[];
    /** The additional time for these packets. */
    delay: Milliseconds;
    /** The settings of the link. */
    settings: Required<LinkSettings>;
}

/**
 * The role of a server.
 *
 * - `follower`: Answers requests from leaders and candidates.
 * - `preCandidate`: Asks the other voters whether it could win an election.
 * - `candidate`: Asks the other voters for their votes.
 * - `leader`: Serves clients and replicates its log.
 */
export type Role =
| "follower"
| "preCandidate"
| "candidate"
| "leader";

/** Identifies an entry. By Log Matching (§5.3), two entries with the same index and term are the same entry. */
export interface EntryId {
    /** The position in the log, counted from 1. */
    index: number;
    /** The term of the leader that created it. */
    term: number;
}

/** The next timer of a server. */
export interface Deadline {
    /** The time at which the timer expires. */
    at: Milliseconds;
    /** The time when the timer was started. */
    since: Milliseconds;
    /** The timer that expires. */
    timer: Timer;
}

/**
 * The timers of a server.
 *
 * - `election`: Starts an election if a follower hears nothing from a leader, or a candidate does not win (§5.2).
 * - `heartbeat`: Makes a leader send heartbeats to its followers (§5.2).
 * - `checkQuorum`: Makes a leader check that it still hears from a majority (§6.2 of the dissertation).
 * - `read`: Fails a follower's read that the leader has not confirmed in time. On a leader, answers the reads by lease.
 * - `transfer`: Ends a leadership transfer that has not succeeded in time (§3.10 of the dissertation).
 * - `forward`: Ends a follower's wait for the answer to a forwarded proposal.
 */
export type Timer =
| "election"
| "heartbeat"
| "checkQuorum"
| "read"
| "transfer"
| "forward";

/** The servers that belong to the cluster (§6). While a change is in progress, the membership can be joint: every decision then needs a majority of the new voters and a majority of the old ones. */
export interface Membership {
    /** The servers that vote. In a joint membership, the new voters. */
    voters: ServerId[];
    /** The old voters of a joint membership. Otherwise empty. */
    outgoing: ServerId[];
    /** The servers that get the log but do not vote. */
    learners: ServerId[];
    /** The old voters that become learners when the cluster leaves the joint membership. */
    learnersNext: ServerId[];
    /** Whether the leader leaves the joint membership automatically when it is committed. */
    autoLeave: boolean;
    /** The contexts of the members that have one, ordered by server. */
    contexts: MemberContext[];
}

/** The context of a member: a few bytes for the program that runs it, such as its address. */
export interface MemberContext {
    /** The member. */
    server: ServerId;
    /** The bytes. */
    context: number[];
}

/** A client's request. */
export interface ClientRequest {
    /** The request's ID. Requests are numbered from 0 in the order in which clients make them. */
    id: number;
    /** The client that made the request. */
    client: ClientId;
    /** The requested operation. */
    op: Op;
    /** The server that the client sent it to last. */
    server: ServerId;
    /** Whether the client keeps asking this server, regardless of the answers. */
    direct: boolean;
    /** How many times the client has sent the request. */
    tries: number;
    /** When the client made the request. */
    asked: Milliseconds;
    /** The outcome, as far as the client knows it. */
    status: RequestStatus;
}

declare namespace Answer {
    /** The operation was committed and applied. */
    export type committed = {
        type: "committed";
        /** The log entry. */
        entry: EntryId;
        /** The operation's result. */
        result: OpResult;
    };
    /** The read was answered without a log entry. */
    export type read = {
        type: "read";
        /** The server that answered. */
        server: ServerId;
        /** The server's applied index at the time of the read. */
        index: number;
        /** The operation's result. */
        result: OpResult;
    };
    /** A session is open, and the client can use it from now on. */
    export type opened = {
        type: "opened";
        /** The log entry that opened it. */
        entry: EntryId;
        /** The session's ID, which is the index of the log entry that opened it. */
        session: number;
    };
    /** The server is not the leader. The request had no effect. */
    export type notLeader = {
        type: "notLeader";
        /** The server that refused. */
        server: ServerId;
        /** The current leader, if that server knows it. */
        leader: ServerId | null;
    };
    /** The server leads, but accepts no more requests for now. The request had no effect. */
    export type busy = {
        type: "busy";
        /** The server that refused. */
        server: ServerId;
    };
    /** The host refused the connection, because its server is down. The request had no effect. */
    export type down = {
        type: "down";
        /** The server that is down. */
        server: ServerId;
    };
    /** Another leader's entry was committed at the same index. The operation was not applied, and never will be. */
    export type superseded = {
        type: "superseded";
        /** The entry that was replaced. */
        entry: EntryId;
        /** The term of the entry that replaced it. */
        by: number;
    };
    /** The client asked for a read by lease, but the server has leases turned off. */
    export type noLeases = {
        type: "noLeases";
        /** The server that refused. */
        server: ServerId;
    };
    /** The server could not confirm that its state was up to date, so it did not read. */
    export type readFailed = {
        type: "readFailed";
        /** The server that refused. */
        server: ServerId;
        /** The reason. */
        reason: ReadFailure;
    };
    /** The session had ended before the entry was applied. An earlier copy of the command may have been applied. */
    export type sessionEnded = {
        type: "sessionEnded";
        /** The log entry. */
        entry: EntryId;
    };
}

/** A server's answer to a client. */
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

/**
 * The result of an operation.
 *
 * - `done`: A put or a delete was done.
 * - `value`: The value that a get found.
 * - `swapped`: Whether a compare-and-set found the expected value.
 * - `number`: The sum after an increment. It is a string of digits, because it may have 64 bits.
 * - `notANumber`: An increment failed, because the value is not a number or the sum is out of range. The value is unchanged.
 */
export type OpResult =
| {
    type: "done";
}
| {
    type: "value";
    /** The value, or `null` if the key has none. */
    value: string | null;
}
| {
    type: "swapped";
    /** Whether the key had the expected value, and now has the new one. */
    swapped: boolean;
}
| {
    type: "number";
    /** The sum as a string of digits. */
    number: string;
}
| {
    type: "notANumber";
};

/**
 * Why a read failed. It can be requested again.
 *
 * - `leaderLost`: The server that had to confirm the read is no longer the leader.
 * - `timedOut`: The leader did not answer within the shortest election timeout.
 */
export type ReadFailure =
| "leaderLost"
| "timedOut";

/** A part of the history. */
export interface Events {
    /** The events. */
    events: ClusterEvent[];
    /** The cursor for the next call of `events`. It is lower than the previous cursor if the time has gone back since then. */
    next: number;
}

declare namespace TraceEvent {
    /** A command was carried out. */
    export type commanded = {
        type: "commanded";
        /** The command. */
        command: Command;
    };
    /** A scheduled command could not be carried out. */
    export type commandRefused = {
        type: "commandRefused";
        /** The command. */
        command: Command;
        /** The kind of error. */
        code: ErrorCode;
        /** The explanation. */
        message: string;
    };
    /** A server started. */
    export type started = {
        type: "started";
        /** The server. */
        server: ServerId;
        /** The last index of its log. */
        lastIndex: number;
        /** The term on its disk. */
        term: number;
        /** The candidate that the server voted for in that term, or `null`. */
        vote: ServerId | null;
        /** The commit index on its disk. */
        commitIndex: number;
    };
    /** A server crashed. */
    export type crashed = {
        type: "crashed";
        /** The server. */
        server: ServerId;
        /** The number of lost writes. */
        lostWrites: number;
    };
    /** A server found that the last write on its disk was torn. The write was never durable, so the server drops it. */
    export type tornWriteDropped = {
        type: "tornWriteDropped";
        /** The server. */
        server: ServerId;
    };
    /** A server does not start, because its disk is damaged or contains a state that no correct server leaves behind. */
    export type startRefused = {
        type: "startRefused";
        /** The server. */
        server: ServerId;
        /** A description of the problem. */
        reason: string;
    };
    /** A server stops, because its disk is full. */
    export type diskFull = {
        type: "diskFull";
        /** The server. */
        server: ServerId;
    };
    /** A packet was sent. */
    export type sent = {
        type: "sent";
        /** The packet. */
        packet: number;
        /** The sender. */
        from: Address;
        /** The receiver. */
        to: Address;
        /** The kind of packet. */
        kind: PacketKind;
        /** The sender's term. `null` for packets between a client and a server. */
        term: number | null;
    };
    /** A packet arrived. */
    export type delivered = {
        type: "delivered";
        /** The packet. */
        packet: number;
        /** The receiver. */
        to: Address;
    };
    /** A packet was lost. */
    export type lost = {
        type: "lost";
        /** The packet. */
        packet: number;
        /** The reason. */
        reason: LossReason;
    };
    /** A packet was duplicated. */
    export type doubled = {
        type: "doubled";
        /** The original packet. */
        packet: number;
        /** The copy. */
        copy: number;
    };
    /** A server rejected a message that no correct server sends. */
    export type rejected = {
        type: "rejected";
        /** The server. */
        server: ServerId;
        /** The reason. */
        reason: string;
    };
    /** A server's timer expired. */
    export type timerFired = {
        type: "timerFired";
        /** The server. */
        server: ServerId;
        /** The timer. */
        timer: Timer;
    };
    /** A write to a disk began. */
    export type writeBegan = {
        type: "writeBegan";
        /** The server. */
        server: ServerId;
        /** The write. */
        write: WriteId;
        /** Whether the write contains the term or the vote. */
        hardState: boolean;
        /** The number of entries in the write. */
        entries: number;
    };
    /** A write became durable. */
    export type writeDurable = {
        type: "writeDurable";
        /** The server. */
        server: ServerId;
        /** The write. */
        write: WriteId;
    };
    /** A server began to write a snapshot to its disk. */
    export type snapshotBegan = {
        type: "snapshotBegan";
        /** The server. */
        server: ServerId;
        /** The last index in the snapshot. */
        through: number;
    };
    /** A snapshot became durable, and replaced the log up to its last index. */
    export type snapshotDurable = {
        type: "snapshotDurable";
        /** The server. */
        server: ServerId;
        /** The last index in the snapshot. */
        through: number;
    };
    /** A server applied entries to its state machine. */
    export type applied = {
        type: "applied";
        /** The server. */
        server: ServerId;
        /** The first index. */
        first: number;
        /** The last index. */
        last: number;
    };
    /** A client stopped waiting for an answer. */
    export type timedOut = {
        type: "timedOut";
        /** The client. */
        client: ClientId;
        /** The request. */
        request: number;
    };
    /** A client's request timed out, and the client sends it again. */
    export type retried = {
        type: "retried";
        /** The client. */
        client: ClientId;
        /** The request. */
        request: number;
        /** The server that receives the new attempt. */
        server: ServerId;
    };
    /** A client opened a session. */
    export type sessionOpened = {
        type: "sessionOpened";
        /** The client. */
        client: ClientId;
        /** The session. */
        session: number;
    };
    /** A client learnt the outcome of its request. */
    export type answered = {
        type: "answered";
        /** The client. */
        client: ClientId;
        /** The request. */
        request: number;
        /** The answer. */
        answer: Answer;
    };
    /** A rule of Raft was broken. */
    export type violated = {
        type: "violated";
        /** The details. */
        violation: Violation;
    };
    /** A client made the next of several requests. */
    export type asked = {
        type: "asked";
        /** The client. */
        client: ClientId;
        /** The request. */
        request: number;
        /** The requested operation. */
        op: Op;
    };
    /** An attacker has read a message. */
    export type overheard = {
        type: "overheard";
        /** The sender. */
        from: ServerId;
        /** The receiver. */
        to: ServerId;
        /** The content as the attacker sees it. */
        text: string;
    };
    /** A host failed to take a snapshot that its node had requested. */
    export type snapshotFailed = {
        type: "snapshotFailed";
        /** The server. */
        server: ServerId;
        /** The last index that the snapshot should have covered. */
        through: number;
    };
    /** The program around a real server called its node. Only recordings have this event. */
    export type called = {
        type: "called";
        /** The server. */
        server: ServerId;
        /** The call as a sentence. */
        what: string;
    };
    /** A recording of a real server begins, ends or has a gap. */
    export type noted = {
        type: "noted";
        /** The server. */
        server: ServerId;
        /** The event as a sentence. */
        what: string;
    };
}

/** The types of events, with their fields. */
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

/**
 * The reason why a packet was lost.
 *
 * - `cut`: The link is cut.
 * - `chance`: The link loses packets at random.
 * - `receiverDown`: The receiver is down.
 * - `filtered`: The link's filter drops packets of this class.
 * - `queueFull`: The link's queue is full.
 * - `dropped`: A command dropped the packet.
 * - `forged`: The secure channel refused the packet, because it did not come from the sender, or was changed on the way.
 * - `repeated`: The secure channel refused the packet, because it had arrived before.
 * - `unexplained`: A real packet never arrived, and the recordings do not tell why.
 */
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

/** The ID of a write to a disk. */
export interface WriteId {
    /** The start of the server during which the write began, counted from 1. */
    boot: number;
    /** Counts the writes of that boot, from 1. */
    sequence: number;
}

declare namespace NodeEvent {
    /** The server learned of a higher term (§5.1). */
    export type termAdvanced = {
        type: "termAdvanced";
        /** The previous term. */
        from: number;
        /** The new term. */
        to: number;
        /** The server that has the higher term. */
        by: ServerId;
    };
    /** The server asks whether it could win an election (§9.6 of the dissertation). */
    export type preVoteStarted = {
        type: "preVoteStarted";
        /** The term that the election would have. */
        term: number;
        /** The reason. */
        reason: ElectionReason;
    };
    /** The server became a candidate and voted for itself (§5.2). */
    export type electionStarted = {
        type: "electionStarted";
        /** The new term. */
        term: number;
        /** The reason. */
        reason: ElectionReason;
        /** The number of attempts since the server last heard from a leader, including this one and failed pre-votes. */
        attempt: number;
    };
    /** The server granted its vote. */
    export type voteGranted = {
        type: "voteGranted";
        /** The candidate. */
        to: ServerId;
        /** The candidate's term. */
        term: number;
    };
    /** The server granted a pre-vote: it would vote for the candidate. */
    export type preVoteGranted = {
        type: "preVoteGranted";
        /** The candidate. */
        to: ServerId;
        /** The term that the election would have. */
        term: number;
    };
    /** The server ignored a vote request, because a leader is active (§4.2.3 of the dissertation). */
    export type voteIgnored = {
        type: "voteIgnored";
        /** The candidate. */
        from: ServerId;
        /** The term of the vote request. */
        term: number;
        /** The leader. `null` if the server no longer knows the leader, but keeps its promise to it (see `leases`). */
        leader: ServerId | null;
    };
    /** The server forgot its leader, because a command asked for it. */
    export type leaderForgotten = {
        type: "leaderForgotten";
        /** The forgotten leader. */
        leader: ServerId;
    };
    /** The server refused a vote or a pre-vote. */
    export type voteRefused = {
        type: "voteRefused";
        /** The candidate. */
        to: ServerId;
        /** The reason. */
        reason: VoteRefusal;
    };
    /** A candidate received a reply to its vote request. For a pre-vote, see `preVoteCounted`. */
    export type voteCounted = {
        type: "voteCounted";
        /** The voter. */
        from: ServerId;
        /** Whether the voter granted its vote. */
        granted: boolean;
        /** The number of votes so far, including the candidate's own. */
        votes: number;
        /** The number of votes in a majority of the voters. A joint membership also needs a majority of the outgoing voters. */
        needed: number;
    };
    /** The candidate won its election. */
    export type becameLeader = {
        type: "becameLeader";
        /** The leader's term. */
        term: number;
    };
    /** A leader or a candidate stepped down. */
    export type steppedDown = {
        type: "steppedDown";
        /** The previous role. */
        was: Role;
        /** The current term. */
        term: number;
        /** The reason. */
        reason: StepDownReason;
    };
    /** A follower learned of the leader of its term. */
    export type leaderFound = {
        type: "leaderFound";
        /** The leader. */
        leader: ServerId;
        /** The term. */
        term: number;
    };
    /** Entries were appended to the log. */
    export type appended = {
        type: "appended";
        /** The first new index. */
        first: number;
        /** The last new entry. */
        last: EntryId;
    };
    /** Entries that conflict with the leader's log were dropped from the end of the log (§5.3). */
    export type truncated = {
        type: "truncated";
        /** The first dropped index. */
        first: number;
        /** The last dropped entry. */
        last: EntryId;
        /** The leader's entry that replaces the first dropped one. */
        by: EntryId;
    };
    /** A follower refused entries, because it lacks the entry before them (§5.3). */
    export type appendRefused = {
        type: "appendRefused";
        /** The leader. */
        leader: ServerId;
        /** The missing entry. */
        prev: EntryId;
        /** The last entry that can agree with the leader's log. The follower sends it as a hint. */
        hint: EntryId;
    };
    /** A leader learned that a follower's log agrees up to a higher index. */
    export type matched = {
        type: "matched";
        /** The follower. */
        peer: ServerId;
        /** The last index that is known to agree. */
        matchIndex: number;
    };
    /** A leader went back to find the point where a follower's log agrees with its own (§5.3). */
    export type backtracked = {
        type: "backtracked";
        /** The follower. */
        peer: ServerId;
        /** The previous `nextIndex`. */
        from: number;
        /** The new `nextIndex`. */
        to: number;
    };
    /** The commit index advanced (§5.3, §5.4.2). */
    export type committed = {
        type: "committed";
        /** The last committed entry. */
        through: EntryId;
    };
    /** The log was compacted, because a snapshot covers its beginning (§7). */
    export type compacted = {
        type: "compacted";
        /** The last entry that the snapshot covers. */
        through: EntryId;
    };
    /** A snapshot from the leader replaced the state machine and the beginning of the log (§7). */
    export type snapshotInstalled = {
        type: "snapshotInstalled";
        /** The last entry that the snapshot covers. */
        last: EntryId;
        /** Whether the log kept the entries after the snapshot. */
        keepSuffix: boolean;
    };
    /** The membership changed: its entry was appended or dropped, or a snapshot was installed (§6). */
    export type membershipChanged = {
        type: "membershipChanged";
        /** The current membership. */
        membership: Membership;
    };
    /** The leader started to transfer its leadership (§3.10 of the dissertation). */
    export type transferStarted = {
        type: "transferStarted";
        /** The successor. */
        to: ServerId;
    };
    /** The leader gave up a leadership transfer. */
    export type transferEnded = {
        type: "transferEnded";
        /** The successor. */
        to: ServerId;
        /** The reason. */
        end: TransferEnd;
    };
    /** The server ignored a message of an earlier term, or a reply that it no longer waits for (§5.1). */
    export type staleIgnored = {
        type: "staleIgnored";
        /** The sender. */
        from: ServerId;
        /** The term of the message. */
        term: number;
    };
    /** A server received a reply to its pre-vote request (§9.6 of the dissertation). */
    export type preVoteCounted = {
        type: "preVoteCounted";
        /** The voter. */
        from: ServerId;
        /** Whether the voter granted the pre-vote. */
        granted: boolean;
        /** The number of granted pre-votes so far, including the server's own. */
        votes: number;
        /** The number of pre-votes in a majority of the voters. A joint membership also needs a majority of the outgoing voters. */
        needed: number;
    };
    /** A follower forwarded a proposal to the leader. */
    export type proposalForwarded = {
        type: "proposalForwarded";
        /** The leader. */
        to: ServerId;
    };
    /** A follower asked the leader for a snapshot. The follower's log may be complete. */
    export type snapshotRequested = {
        type: "snapshotRequested";
        /** The follower. */
        by: ServerId;
        /** The snapshot must reach at least this index. */
        least: number;
    };
    /** The server learned that it no longer belongs to the cluster (§4.2.3 of the dissertation). */
    export type removed = {
        type: "removed";
        /** A committed entry. As of this entry, the server is not a member. */
        entry: EntryId;
    };
    /** A follower denies entries that it had acknowledged as durable, so its disk has lost them. This leader no longer counts the follower's log. The follower may have forgotten votes as well. Stop it, and let it return as a new server with a new `ServerId`. */
    export type peerLostData = {
        type: "peerLostData";
        /** The follower. */
        peer: ServerId;
        /** The last index that the follower had acknowledged. */
        acknowledged: number;
        /** The last entry that the follower may still share with this leader, according to its reply. */
        has: EntryId;
    };
}

/** A decision of a server, or a step in the Raft protocol. */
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

/**
 * The reason for an election.
 *
 * - `timeout`: The election timer expired.
 * - `requested`: A command asked for the election.
 * - `transfer`: The leader hands over its leadership (§3.10 of the dissertation).
 */
export type ElectionReason =
| "timeout"
| "requested"
| "transfer";

declare namespace VoteRefusal {
    /** The candidate's term is outdated (§5.1). */
    export type staleTerm = {
        type: "staleTerm";
        /** The candidate's term. */
        candidate: number;
        /** The voter's term. */
        ours: number;
    };
    /** The voter has already voted for another candidate in this term (§5.2). */
    export type alreadyVoted = {
        type: "alreadyVoted";
        /** The other candidate. */
        to: ServerId;
    };
    /** The candidate's log is less up-to-date than the voter's (§5.4.1). */
    export type logBehind = {
        type: "logBehind";
        /** The last entry of the candidate's log. */
        candidate: EntryId;
        /** The last entry of the voter's log. */
        ours: EntryId;
    };
    /** The candidate has a lower priority than the voter, and its log is not more up-to-date. */
    export type outranked = {
        type: "outranked";
        /** The candidate's priority. */
        candidate: number;
        /** The voter's priority. */
        ours: number;
    };
}

/** The reason for a refused vote. */
export type VoteRefusal =
| VoteRefusal.staleTerm
| VoteRefusal.alreadyVoted
| VoteRefusal.logBehind
| VoteRefusal.outranked;

declare namespace StepDownReason {
    /** Another server has a higher term (§5.1). */
    export type higherTerm = {
        type: "higherTerm";
        /** The other server. */
        from: ServerId;
    };
    /** Another server won the election of this term (§5.2). */
    export type leaderFound = {
        type: "leaderFound";
        /** The new leader. */
        leader: ServerId;
    };
    /** The leader has not heard from a majority for an election timeout (§6.2 of the dissertation). */
    export type quorumLost = {
        type: "quorumLost";
    };
    /** The leader's disk has not finished a write for an election timeout, and the other servers have a majority without this one. */
    export type diskStalled = {
        type: "diskStalled";
    };
    /** The server is no longer a voter, and that membership is committed (§6). */
    export type removed = {
        type: "removed";
    };
}

/** The reason for a step-down. */
export type StepDownReason =
| StepDownReason.higherTerm
| StepDownReason.leaderFound
| StepDownReason.quorumLost
| StepDownReason.diskStalled
| StepDownReason.removed;

/**
 * The reason for the end of a leadership transfer.
 *
 * - `timedOut`: The successor did not take over within an election timeout.
 * - `notVoter`: The successor is no longer a voter.
 */
export type TransferEnd =
| "timedOut"
| "notVoter";

/**
 * A safety rule. `Simulation.rules()` returns a sentence about each of them.
 *
 * - `electionSafety`: At most one leader can be elected in a term (§5.2).
 * - `leaderAppendOnly`: A leader never overwrites or deletes entries in its log; it only appends (§5.3).
 * - `logMatching`: If two logs have an entry with the same index and term, they are identical up to that index (§5.3).
 * - `leaderCompleteness`: A committed entry is in the logs of the leaders of all higher terms (§5.4).
 * - `stateMachineSafety`: If a server has applied an entry at an index, no other server ever applies a different one there (§5.4.3).
 * - `committedIsDurable`: A committed entry is on the disks of a majority, and stays there (Figure 2, §5.3). A minority of the disks may be lost, as long as their servers are out of service.
 * - `nothingGoesBack`: While a server runs, its term, its commit index and a leader's match indexes never decrease. After a restart, it still has every entry that it acknowledged (Figure 2).
 * - `oneVotePerTerm`: A server votes for at most one candidate in a term, even if it crashes in between (§5.2).
 * - `oneChangeAtATime`: At most one membership change is in progress (§4.1 of the dissertation).
 * - `handoverIsComplete`: The target of a leadership transfer has all entries that the leader knows to be committed. Otherwise it could not win the election (§3.10 of the dissertation).
 * - `equalStates`: State machines that have applied the same entries are in the same state (§2).
 * - `snapshotIsPrefix`: A snapshot equals the state after the committed entries up to its last one (§7).
 * - `exactlyOnce`: A command in a client session is applied once, even if the client sends it several times (§8; §6.3 of the dissertation).
 * - `reportsAreAccepted`: A node accepts correct reports from its host about finished writes and applied entries.
 * - `leasesAreExclusive`: While a leader may answer reads by its lease, no later term has a leader (§6.4.1 of the dissertation).
 * - `transfersGoOn`: A leader continues a snapshot transfer at the offset that the follower reports (§7).
 * - `linearizability`: The answers to clients are linearizable: a single copy of the data could have returned them (Herlihy and Wing, 1990; §8).
 * - `removalsAreReal`: A server reports its removal only if a committed entry removed it, and not while a leader sends it entries (§4.2.3 of the dissertation).
 * - `snapshotsAreNeeded`: A server asks its host for a snapshot only if the applied entries reach a limit, or if a follower has requested the snapshot (§7).
 * - `changesKeepMajority`: With `changesNeedMajority`, a leader accepts a new membership only if a majority of its voters can take entries (§4.2.1 of the dissertation).
 */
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

/** The description of a safety rule. */
export interface RuleInfo {
    /** The rule. */
    rule: Rule;
    /** The rule's name, such as "Election Safety". */
    name: string;
    /** The rule in a sentence. */
    statement: string;
    /** The source of the rule, such as a section of the Raft paper. */
    source: string;
}

/** A rule, and how often it was checked. */
export interface Check {
    /** The rule. */
    rule: Rule;
    /** How often the rule was checked. */
    count: number;
    /** The number of keys and requests without a verdict. The rule may be broken there. */
    undecided: number;
}

/** A violation of a rule. */
export interface Violation {
    /** The broken rule. */
    rule: Rule;
    /** The time at which the violation was found. */
    at: Milliseconds;
    /** The event after which the violation was found. */
    after: EventId;
    /** The servers involved. */
    servers: ServerId[];
    /** A description of the violation. */
    story: string;
}

/** A branch of the run. A command in the past creates a new branch, and the old future stays in its own branch. */
export interface Branch {
    /** The branch's ID. */
    id: BranchId;
    /** The branch's name, or `null` if it has none. */
    name: string | null;
    /** The branch that this one leaves. `null` if it starts at the beginning of the run. */
    parent: BranchId | null;
    /** The time at which it leaves its parent. Until then, both are equal. */
    from: Milliseconds;
    /** The latest time that the branch has reached. */
    end: Milliseconds;
    /** Whether this is the active branch. */
    active: boolean;
}

declare namespace Thing {
    /** The whole cluster. */
    export type cluster = {
        type: "cluster";
    };
    /** A server. */
    export type server = {
        type: "server";
        /** The server's ID. */
        id: ServerId;
    };
    /** One direction of a link. */
    export type link = {
        type: "link";
        /** The sending server. */
        from: ServerId;
        /** The receiving server. */
        to: ServerId;
    };
    /** A packet that is or was in flight. */
    export type packet = {
        type: "packet";
        /** The packet's ID. */
        id: number;
    };
    /** A position in a server's log. */
    export type entry = {
        type: "entry";
        /** The server with the log. */
        server: ServerId;
        /** The index in the log. */
        index: number;
    };
    /** A client's request. */
    export type request = {
        type: "request";
        /** The request's ID. */
        id: number;
    };
    /** A broken rule, by its position in the list of violations, counted from 0. */
    export type violation = {
        type: "violation";
        /** The position in the list `violations`, counted from 0. */
        number: number;
    };
}

/** The subject of a question. */
export type Thing =
| Thing.cluster
| Thing.server
| Thing.link
| Thing.packet
| Thing.entry
| Thing.request
| Thing.violation;

/**
 * The kinds of questions.
 *
 * - `noLeader`: Why the cluster has no leader.
 * - `notLeader`: Why a server is not the leader.
 * - `notCandidate`: Why a server is not a candidate.
 * - `leads`: Why a server is the leader.
 * - `candidate`: Why a server is a candidate.
 * - `steppedDown`: Why a server last stepped down as leader.
 * - `votedNo`: Why a server last refused its vote.
 * - `down`: Why a server is down.
 * - `lags`: Why a server lacks some of its leader's entries.
 * - `notCommitted`: Why an entry is not committed, as far as its server knows.
 * - `notApplied`: Why a server has not applied an entry.
 * - `notDurable`: Why an entry is not on its server's disk.
 * - `gone`: Why an entry is no longer in a server's log.
 * - `sent`: Why a packet was sent.
 * - `lost`: Why a packet was lost.
 * - `held`: Why a packet is held.
 * - `unanswered`: Why a client has no answer to its request.
 * - `refused`: Why a request failed.
 * - `broken`: How a rule was broken.
 * - `blocked`: Why a link does not deliver all packets.
 */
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

/** A question about the current state, such as `{ asks: "down", about: { type: "server", id: 1 } }`. */
export interface Question {
    /** The kind of question. */
    asks: Asks;
    /** The subject. */
    about: Thing;
}

/** The answer to a `Question`. */
export interface Explanation {
    /** The question as a sentence. */
    question: string;
    /** The moment that the answer is about. */
    at: Milliseconds;
    /** The causes, most direct first: 1 to 6. */
    causes: Cause[];
}

/** A cause in an explanation. */
export interface Cause {
    /** The cause as a sentence. */
    words: string;
    /** The time of the cause, which may be in the future. `null` if the cause has no particular time, or if the time is unknown. */
    at: Milliseconds | null;
    /** The event that is the cause, or `null` if it has not happened yet or is unknown. */
    event: EventId | null;
    /** The subject to show at that time. */
    about: Thing;
}

/** The result of a scenario. */
export interface ScenarioOutcome {
    /** The scenario's number in the list of all scenarios, or 0 if it is not in the list. */
    number: number;
    /** The scenario's title. */
    title: string;
    /** The source of the scenario, such as a section of the Raft paper. */
    chapter: string;
    /** A hint at the interesting part. */
    look: string;
    /** The first failed check, or `null` if the scenario succeeded. */
    failure: ScenarioFailure | null;
}

/** A failed check of a scenario. */
export interface ScenarioFailure {
    /** The part of the scenario that failed: `the world`, `step 3` or `the end`. */
    place: string;
    /** The line at which that part begins, counted from 1. */
    line: number;
    /** The simulated time of the failure. */
    at: Milliseconds;
    /** The explanation: a condition that does not hold, or an action that is impossible. */
    reason: string;
}

/** The parts of the state that `view` returns. */
export interface ViewOptions {
    /** The number of entries of each log, and of requests. Only the last ones are returned. By default, all. */
    last?: number;
}

/** The losses that a cluster survives. */
export interface Losses {
    /** The number of servers that may fail without stopping writes, whichever they are. */
    spare: number;
    /** The same in words: "You can lose any 2 servers.", or "Writes need S2: S3 has lost its log." */
    words: string;
}

/** An ordered list of steps. */
export interface Plan {
    /** The steps in words, such as "add S6 as a learner". */
    steps: string[];
    /** The number of servers that may fail at any time during the plan, whichever they are. */
    spare: number;
}

/** A step that was carried out. */
export interface TakenStep {
    /** The time at which the step began. */
    at: Milliseconds;
    /** The step in words. */
    words: string;
}

/** The events that made a bad outcome likely. */
export interface Hindsight {
    /** The bad outcome in words. */
    outcome: string;
    /** The time of the outcome. */
    at: Milliseconds;
    /** The events, ordered by time. */
    turns: TurningPoint[];
}

/** An event that made a bad outcome more or less likely. */
export interface TurningPoint {
    /** The time of the event. */
    at: Milliseconds;
    /** The event in words. */
    words: string;
    /** The likelihood of the outcome before the event, from 0 to 1. */
    before: number;
    /** The likelihood of the outcome after the event, from 0 to 1. */
    after: number;
}

/** The cluster to measure. */
export interface BenchOptions {
    /** The number of servers. Default: 5. */
    servers?: number;
    /** The longest usual time for a message in one direction. Default: 2. */
    latency?: Milliseconds;
    /** The longest usual time for a disk write. Default: 5. */
    write?: Milliseconds;
    /** The processor time for each message that a server gets. Only `benchWrites` uses this and the following settings. Default: 0.02. */
    processor?: Milliseconds;
    /** The bandwidth of each server in bytes per second, or `null` for no limit. The leader divides it between the other servers. Default: 125000000. */
    bytesPerSecond?: number | null;
    /** The size of a written value in bytes. Default: 100. */
    valueBytes?: number;
}

/** The time without a leader after crashes, for one range of election timeouts. */
export interface ElectionTimes {
    /** The shortest election timeout. */
    electionTimeoutMin: Milliseconds;
    /** The longest election timeout. */
    electionTimeoutMax: Milliseconds;
    /** The time without a leader after each of 100 crashes, shortest first. */
    times: Milliseconds[];
}

/** The writes of a cluster under a constant load. */
export interface WriteTimes {
    /** Whether the cluster uses batching and pipelining. */
    name: string;
    /** The number of clients. Each writes as fast as it gets answers. */
    clients: number;
    /** The number of writes per second. */
    perSecond: number;
    /** The latency that half of the writes did not exceed. */
    half: Milliseconds;
    /** The latency that 99 % of the writes did not exceed. */
    percent99: Milliseconds;
}

/**
 * The kind of an error. Programs can compare it; `message` explains the error to people.
 *
 * - `not-initialized`: Raftarium is not loaded yet. Call `await init()` first.
 * - `load-failed`: The wasm could not be fetched, read or started.
 * - `not-plain-data`: An argument contains more than data, such as a function, a symbol or a circular reference.
 * - `malformed-options`: An option of the simulation is unknown or has the wrong type.
 * - `malformed-command`: The command has an unknown type, or one of its fields is missing, unknown or of the wrong type.
 * - `malformed-scenario`: The text is not a valid scenario. `message` contains the line and the reason.
 * - `malformed-run`: A field of the run is missing, unknown or of the wrong type.
 * - `malformed-link`: The link is not valid. `message` explains why.
 * - `malformed-question`: A field of the question is missing, unknown or of the wrong type.
 * - `malformed-whiteboard`: The text of a whiteboard has no logs, has two meanings, or exceeds a limit. `line` contains the place.
 * - `not-so`: The question assumes something that is not true now, such as "Why is S1 down?" while S1 is running. `message` contains the facts.
 * - `not-a-number`: An argument must be a number, but has another type or is `naN`.
 * - `not-a-string`: An argument must be a string, but has another type.
 * - `out-of-range`: A number, a time or the length of a text is out of range.
 * - `unknown-server`: The server does not exist.
 * - `unknown-client`: The client does not exist.
 * - `unknown-event`: The event does not exist.
 * - `unknown-branch`: The branch does not exist. `allowed` lists the existing ones.
 * - `active-branch`: The active branch cannot be deleted.
 * - `unknown-mistake`: The mistake does not exist. `allowed` lists the names of all mistakes.
 * - `unsafe-plan`: The plan would stop writes, or cannot begin now. `message` contains the reason.
 * - `unknown-packet`: The packet is not in flight.
 * - `server-down`: The server is down, but the command needs a running one.
 * - `server-up`: The server is running, but the command needs one that is down.
 * - `already-leader`: The server is already the leader.
 * - `cannot-campaign`: The server cannot start an election now. `message` explains why.
 * - `client-busy`: The client is still waiting for an answer. It sends one request at a time.
 * - `server-paused`: The server is paused, but the command needs an active one.
 * - `server-not-paused`: The server is not paused, so it cannot be resumed.
 * - `refused`: The server refuses the command. `message` explains why.
 * - `nothing-to-compact`: The server has applied no entries since its last snapshot.
 * - `too-many-servers`: The simulation already has the maximum number of servers.
 * - `nothing-written`: The disk contains no such write that could be damaged.
 * - `same-ends`: Both ends of the link are the same server.
 * - `repeated-server`: A server appears twice in a list.
 * - `one-group`: A partition needs at least two groups, and none of them may be empty.
 * - `impossible-start`: A server cannot start from its initial state. `message` explains why.
 * - `in-the-past`: The time is in the past.
 * - `no-randomness`: There was no seed, and the system could not provide a random one.
 * - `freed`: The simulation was freed.
 * - `no-simulation`: A method was called without its simulation, for example as `const { view } = sim; view()`.
 * - `out-of-memory`: The memory is almost full. Call `free()` on simulations that you no longer need.
 * - `panic`: Raftarium has a bug. `message` contains the place in the code, and `given` the run that leads to it.
 * - `poisoned`: Raftarium cannot continue after an earlier panic. `cause` contains that panic.
 * - `limit-reached`: The condition of `runUntil` did not hold within the limit.
 * - `unknown`: The engine reported an error that this package does not know.
 */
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

/** The answers of a whiteboard at one step, as plain data. All texts use its names. */
export interface WhiteboardAnswer {
    /** Whether the logs before the first step can arise. `null` means "can't tell". */
    possible: boolean | null;
    /** The servers that a majority would vote for, whether they run or not. */
    canWin: string[];
    /** The different entries, by index and term. */
    entries: WhiteboardEntry[];
    /** The servers. */
    servers: WhiteboardServer[];
    /** The evidence for `possible`. */
    origin: WhiteboardOrigin;
    /** The facts that the text doesn't state. */
    assumptions: WhiteboardAssumption[];
    /** All steps and notes. */
    steps: WhiteboardStep[];
    /** The number of steps after which the servers, entries and messages are described. */
    step: number;
    /** The messages that wait. */
    messages: WhiteboardMessage[];
    /** The first index that the text shows. */
    firstIndex: number;
    /** The sentences above the logs. */
    question: string[];
}

/** The future of an entry. */
export interface WhiteboardEntry {
    /** The index. */
    index: number;
    /** The term. */
    term: number;
    /** Whether it can be lost, or committed. */
    fate: Fate;
    /** Whether a server has committed it. */
    committed: boolean;
    /** The servers that have it. */
    holders: string[];
    /** The answer in one sentence. */
    headline: string;
    /** The reason for the fate. */
    reason: string;
    /** The difference between the fate and "committed". */
    commitment: string;
    /** Further steps after which no server has it. Empty unless the entry is open. */
    lostBy: string[];
    /** Further steps that commit it. Empty if it is committed, or if no such steps are known. */
    committedBy: string[];
}

/**
 * The future of an entry. A safe entry need not be committed: that takes a leader that knows it.
 *
 * - `safe`: Every later leader has the entry.
 * - `open`: The entry can be lost, and it can be committed.
 * - `doomed`: No later leader has the entry.
 * - `unknown`: There is no evidence for one of the others.
 */
export type Fate =
| "safe"
| "open"
| "doomed"
| "unknown";

/** A server, and its chances in an election. */
export interface WhiteboardServer {
    /** The name. */
    name: string;
    /** The role, the term and the log. */
    state: WhiteboardState;
    /** Whether a majority has no newer log. `null` while the members change. */
    canWin: boolean | null;
    /** The vote of each server in a new term, including its own. */
    votes: WhiteboardVote[];
    /** The answer in one sentence. */
    headline: string;
    /** The compared numbers. */
    reason: string;
    /** Further steps that elect it, if necessary after other leaders. Empty if it leads, or if no such steps are known. */
    electedBy: string[];
}

/** The state of a server. */
export interface WhiteboardState {
    /** The role. */
    role: WhiteboardRole;
    /** `currentTerm`. */
    term: number;
    /** `votedFor`, as a position in `servers`, counted from 0. */
    vote: number | null;
    /** `commitIndex`. */
    commit: number;
    /** The log, from index 1 on. */
    log: WhiteboardCell[];
}

/**
 * The role of a server, or that it is down.
 *
 * - `follower`: It follows, or waits for a leader.
 * - `candidate`: It asks for votes.
 * - `leader`: It leads its term.
 * - `down`: It has crashed.
 */
export type WhiteboardRole =
| "follower"
| "candidate"
| "leader"
| "down";

/** An entry in the log of one server. */
export interface WhiteboardCell {
    /** The index. */
    index: number;
    /** The term. */
    term: number;
    /** The command, as the text has it. It can be empty. */
    command: string;
    /** Whether any server has committed it. */
    isCommitted: boolean;
    /** Whether this server's snapshot has replaced it. */
    isInSnapshot: boolean;
}

/** The answer of a voter to a candidate. */
export interface WhiteboardVote {
    /** Whether the voter's log allows the vote. */
    granted: boolean;
    /** The compared numbers, as a sentence. */
    reason: string;
}

/** Why the logs can arise, or why not. */
export interface WhiteboardOrigin {
    /** The answer in one sentence. */
    headline: string;
    /** The number of elections, or the broken rule. */
    reason: string;
    /** The text of a whiteboard that leads from empty logs to these. */
    history: string | null;
    /** The entries that break the rule. */
    entries: WhiteboardPlace[];
}

/** An index in the log of one server. */
export interface WhiteboardPlace {
    /** The position in `servers`, counted from 0. */
    server: number;
    /** The index. */
    index: number;
}

/** A fact that the text doesn't state. */
export interface WhiteboardAssumption {
    /** The fact, as a sentence. */
    text: string;
    /** The words that change it, as a sentence. It can be empty. */
    change: string;
}

/** A line with a step or a note. */
export interface WhiteboardStep {
    /** The number of the line in the text, from 1. */
    line: number;
    /** The words of the step. Empty for a note alone. */
    text: string;
    /** The note. */
    note: string;
    /** Whether it was played. */
    outcome: WhiteboardOutcome;
    /** Its effects with their reasons, or the reason why it is impossible. */
    sentences: string[];
}

/**
 * Whether a step was played.
 *
 * - `played`: The core has played it.
 * - `impossible`: Raft doesn't allow it, or it is no step.
 * - `notReached`: An earlier step is impossible.
 */
export type WhiteboardOutcome =
| "played"
| "impossible"
| "notReached";

/** A message that waits. */
export interface WhiteboardMessage {
    /** The sender. */
    from: string;
    /** The receiver. */
    to: string;
    /** The name and the fields. */
    text: string;
    /** The words that choose it after `deliver`, `drop`, `copy` or `delay`, such as `S1 -> S2 (2)`. */
    words: string;
    /** Whether only a line of its own delivers it. */
    delayed: boolean;
}

/** A board with a title. */
export interface WhiteboardExample {
    /** The name, such as `figure-7`. */
    name: string;
    /** The title in a menu. */
    title: string;
    /** The text of the board. */
    text: string;
}

/** The moment of a whiteboard. */
export interface AskOptions {
    /** The number of steps and notes to play. 0 is the start. By default, and at most, all up to the first impossible one. */
    step?: number;
}

/** The contents of a text. */
export interface TextOptions {
    /** The only answer in the text. By default, it has all three. */
    topic?: Topic;
}

/** The contents of a text in Markdown. */
export interface MarkdownOptions {
    /** The only answer in the text. By default, it has all three. */
    topic?: Topic;
    /** The address of the whiteboard on a page. The text then ends with a link. */
    link?: string;
}

/** A time or a duration in milliseconds. The precision is 0.001 ms. */
export type Milliseconds = number;

/** A share or a difference: 0.1 is 10 %. */
export type Share = number;

/** The ID of a server. The first server has the ID 1. */
export type ServerId = number;

/** The ID of a client. The first client has the ID 1. */
export type ClientId = number;

/** The ID of an event. Events are numbered from 0 in the order in which they happen. */
export type EventId = number;

/** The ID of a branch. Branches are numbered from 0 in the order of their creation, and numbers are never reused. */
export type BranchId = number;

/**
 * A random seed: an integer from 0 to 18446744073709551615. Seeds above `Number.MAX_SAFE_INTEGER` are strings of digits,
 * so that they survive JSON.
 */
export type Seed = number | string;

/** A random seed in an option. Seeds above `Number.MAX_SAFE_INTEGER` must be a bigint or a string of digits. */
export type SeedInput = Seed | bigint;

/** `toJSON` adds a check to a run that has begun. */
export interface Run {
    /**
     * A fingerprint of the elections, the committed entries and the answers, for `compareWithSaved`. Delete it if you edit the
     * run.
     */
    check?: string;
}

/** An event. Its `type` determines the other fields. */
export type ClusterEvent = EventHead & (TraceEvent | (NodeEvent & { server: ServerId }));

/** The fields that every event has. */
export interface EventHead {
    /** The event's ID. */
    id: EventId;
    /** The time of the event. */
    at: Milliseconds;
    /** The event that caused this one. `null` for commands, and for events at the start of the run. */
    cause: EventId | null;
}

/**
 * The state of a request, as far as its client knows it. An answer may arrive after the client has stopped waiting.
 *
 * - `waiting`: the client is waiting for an answer.
 * - `unknown`: the client stopped waiting. The operation may have been applied, may still be applied, or may never be.
 * - All others: the type of the answer, with its fields and the time `at` which the client received it.
 */
export type RequestStatus = { type: "waiting" } | { type: "unknown"; at: Milliseconds } | (Answer & { at: Milliseconds });

/** The complete options of a simulation. */
export interface Setup extends Required<Omit<SimulationOptions, "seed" | "raft" | "link" | "disk" | "hosts" | "clientsFollowLeader">> {
    /** Whether clients avoid a deposed leader. Default: false. */
    clientsFollowLeader?: boolean;
    /** The random seed. */
    seed: Seed;
    /** The Raft settings of all servers. */
    raft: Required<RaftSettings>;
    /** The initial settings of the links between servers. Links to clients always keep these settings. */
    link: Required<LinkSettings>;
    /** The initial settings of all disks. */
    disk: Required<DiskSettings>;
    /** The settings of the servers' hosts. An empty list gives every host the default settings. */
    hosts: Required<HostSettings>[];
}

/** The servers that belong to the cluster. With an empty list, a server waits until a leader contacts it. */
export interface InitialMembership {
    /** The servers that vote. */
    voters: ServerId[];
    /** The servers that get the log but do not vote. Default: none. */
    learners?: ServerId[];
}

/** An entry of an initial log. Without `op` and `membership`, it has no effect. */
export interface InitialEntry {
    /** The term of the leader that created the entry. */
    term: number;
    /** The operation for the state machine. */
    op?: Op | null;
    /** The cluster's membership from this entry on. An entry cannot have both `membership` and `op`. */
    membership?: InitialMembership | null;
}

/** The goal of a plan: either the wanted voters, or the servers to restart. */
export interface Goal {
    /**
     * The servers that vote afterwards. All others leave the cluster. A new server must exist already: add it with the
     * command `addServer`.
     */
    voters?: ServerId[];
    /** The servers to restart, one after the other. */
    restart?: ServerId[];
}

/** The things that a command has created. */
export interface Created {
    /** The new time. */
    at: Milliseconds;
    /** The request of the command `request`, or the first one of `requests`. */
    request: LiveRequest | null;
    /** The server of the command `addServer`. */
    server: ServerId | null;
}

/** A request. Its fields follow the time of the simulation, within the branch that has the request. */
export interface LiveRequest extends Readonly<ClientRequest> {
    /** Whether the client has an answer, or has stopped waiting. */
    readonly done: boolean;
    /** Whether the operation has succeeded. */
    readonly ok: boolean;
    /** The value that a successful read has returned. Otherwise, and for a missing key, it is `null`. */
    readonly value: string | null;
}

/** The sender and the receiver of a request. */
export interface RequestOptions {
    /** By default, the first client that is not waiting. */
    client?: ClientId;
    /** By default, the client looks for the leader. */
    server?: ServerId;
}

/**
 * One of the answers of a whiteboard: the possible winners, the origin of the logs, or the fate of one entry. An entry comes with
 * the steps that lose it and that commit it. Each item of `entries` is a topic.
 */
export type Topic = "elections" | "origin" | EntryId;

/** The answers of a whiteboard, and their other forms. Names, commands and notes stay text in each form. */
export interface Whiteboard extends WhiteboardAnswer {
    /**
     * Returns the logs, the steps and the reasons as plain text, with one line for each paragraph.
     *
     * @throws {RaftariumError} `malformed-options`, or `not-so` if no log shows the entry of the topic.
     */
    toText(options?: TextOptions): string;

    /**
     * Returns the same text as Markdown. `ask` takes it back.
     *
     * @throws {RaftariumError} `malformed-options`, or `not-so` if no log shows the entry of the topic.
     */
    toMarkdown(options?: MarkdownOptions): string;

    /** Returns the messages of the steps as a sequence diagram in the language of Mermaid. */
    toMermaid(): string;

    /** Returns an SVG file with a strip of pictures, like Figure 8 of the Raft paper. */
    toSVG(): string;

    /**
     * Returns the steps as the JSON text of a scenario, for `Simulation.fromScenario`. The start and each step say one text.
     * Timers and messages stay stopped after the last step. `Simulation.fromWhiteboard` starts them.
     *
     * @throws {RaftariumError} `impossible-start` if no run can begin with these logs.
     */
    toScenario(): string;
}

export interface Simulation {
    /**
     * Goes forward, event by event, until a condition holds. Returns `true` if it does, and `false` if it does not hold
     * within `limit` simulated milliseconds (by default, a minute). The views within a condition share their old entries and
     * requests, so don't change them.
     *
     * ```js
     * sim.runUntil(() => sim.leader !== null);
     * ```
     *
     * @throws {RaftariumError} `limit-reached` instead of `false`, if `throws` is set. Its message contains a link to the run.
     * `not-plain-data` for an async condition, and `out-of-range` for the limit. An error of the condition ends the run.
     */
    runUntil(condition: (simulation: Simulation) => boolean, options?: { limit?: Milliseconds; throws?: boolean }): boolean;

    /**
     * Carries out a command at once, and returns the new time. In the past, this creates a new branch.
     *
     * @throws {RaftariumError} `malformed-command`, or the reason why the command cannot be carried out.
     */
    dispatch(command: Command): Milliseconds;
    /** Carries out a command at once, and returns the request or the server that it has created. */
    dispatch(command: Command, options: { created: true }): Created;

    /**
     * Lets a client write a value, and returns the request. No time passes.
     *
     * ```js
     * const write = sim.write("x", "1");
     * sim.runUntil(() => write.done);
     * ```
     *
     * @throws {RaftariumError} `client-busy` if all clients are waiting, and the errors of `dispatch`.
     */
    write(key: string, value: string, options?: RequestOptions): LiveRequest;

    /** Lets a client read a value, and returns the request. Without `by`, the read goes through the log. */
    read(key: string, options?: RequestOptions & { by?: ReadBy }): LiveRequest;

    /** Crashes a server, like a power cut. */
    crash(server: ServerId): void;

    /** Cuts all links between a server and the others. */
    isolate(server: ServerId): void;

    /**
     * Brings a server back: restarts or resumes it, and heals its links. Other isolated servers stay isolated, unless all
     * servers are.
     */
    rejoin(server: ServerId): void;

    /**
     * Calls `listener` with each new event, at the end of the call that caused it. After a jump back, the events come again.
     * If a listener throws an error, the others still get their events, and the call throws it afterwards.
     *
     * Returns a function that ends the subscription.
     */
    subscribe(listener: (event: ClusterEvent) => void): () => void;
}



/**
 * A simulated Raft cluster whose time can go forward and back.
 *
 * Time passes only when you call `advance`, `seek` or `stepForward`. `view` then returns the state of the cluster, and
 * `events` the history. All times are in milliseconds, with a precision of 0.001 ms.
 *
 * An invalid call throws a `RaftariumError` and changes nothing. Section numbers such as §5.2 refer to the Raft paper.
 */
export class Simulation {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Goes forward by a number of simulated milliseconds.
     *
     * @throws {RaftariumError} `not-a-number` or `out-of-range`.
     */
    advance(duration: Milliseconds): void;
    /**
     * Crashes leaders, and measures the time without a leader for several election timeouts.
     *
     * @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range`.
     */
    static benchElections(options?: BenchOptions): ElectionTimes[];
    /**
     * Measures writes per second and latency as the number of clients rises, with and without batching and pipelining.
     *
     * @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range`.
     */
    static benchWrites(options?: BenchOptions): WriteTimes[];
    /**
     * Replaces or restarts servers step by step, while simulated time passes. Before each step, it checks the cluster
     * and plans again. Returns the steps.
     *
     * @throws {RaftariumError} `malformed-options`, or `unsafe-plan` if the next step would stop writes, or if the plan
     * takes longer than a simulated minute. The simulation then stays at that moment.
     */
    carryOut(goal: Goal): TakenStep[];
    /**
     * Returns an event, followed by its cause, the cause of that cause, and so on.
     *
     * @throws {RaftariumError} `not-a-number` or `unknown-event`.
     */
    causes(event: EventId): ClusterEvent[];
    /**
     * Tells whether this version plays the run of `fromJSON`, `fromURL` or `fromFile` like the version that saved it.
     * Returns `null` for other simulations.
     *
     * The first call plays a copy of the saved run to the end of its check. The current time and later commands do not
     * affect the result.
     */
    compareWithSaved(): Comparison | null;
    /**
     * Deletes a branch. The current branch cannot be deleted. Branches that start from the deleted one stay unchanged.
     *
     * @throws {RaftariumError} `not-a-number`, `unknown-branch` or `active-branch`.
     */
    deleteBranch(branch: BranchId): void;
    /**
     * Carries out a command at once. The time moves forward by at most 0.001 ms, and the new time is returned. A
     * change of links with different settings takes twice as long.
     *
     * In the past, this creates a new branch and switches to it. The old future stays available in `branches`.
     *
     * @throws {RaftariumError} `malformed-command`, or the reason why the command cannot be carried out.
     */
    dispatch(command: Command): Milliseconds;
    /**
     * Returns the events up to `now`, starting with the event whose ID is `cursor`. Without a cursor, it starts with
     * the first event. Pass the `next` of the result as the cursor of the next call to get only new events.
     *
     * @throws {RaftariumError} `not-a-number` or `out-of-range`.
     */
    events(cursor?: number): Events;
    /**
     * Creates a simulation from the text of a run that the web page saved, or of a replay file of `raftarium`. It starts at
     * time 0, and carries out the saved commands as time passes. `compareWithSaved` tells whether this version plays the
     * run differently. Traces open only on the page and in `raftarium replay`.
     *
     * @throws {RaftariumError} `malformed-run`, or the error of an invalid command in the file.
     */
    static fromFile(text: string): Simulation;
    /**
     * Creates a simulation from the data of `toJSON`. It starts at time 0, and carries out the saved commands as time
     * passes. `compareWithSaved` tells whether this version plays the run differently.
     *
     * @throws {RaftariumError} `malformed-run`, or the error of an invalid option or command in the run.
     */
    static fromJSON(run: Run): Simulation;
    /**
     * Plays a scenario and returns the simulation at its end. Pass the JSON text of the scenario's file. `outcome`
     * contains the result. If a check of the scenario fails, the simulation stops at that moment.
     *
     * @throws {RaftariumError} `malformed-scenario`. The message contains the line and the reason.
     */
    static fromScenario(text: string): Simulation;
    /**
     * Creates a simulation from an address that `toURL` or the web page created. It starts at time 0, and carries out the
     * saved commands as time passes. The part from the `#` on is enough. The time in the address (`at=…`) is ignored.
     * `compareWithSaved` tells whether this version plays the run differently.
     *
     * @throws {RaftariumError} `malformed-link`, or the error of an invalid command in the link.
     */
    static fromURL(link: string): Simulation;
    /**
     * Plays the steps of a whiteboard, and returns the simulation after them. From then on, timers and messages go on by
     * themselves. The servers have the IDs 1, 2 and so on, in the order of the text. `ask` describes the text.
     *
     * @throws {RaftariumError} The errors of `ask`, or `impossible-start` if no run can begin with these logs.
     */
    static fromWhiteboard(text: string, options?: AskOptions): Simulation;
    /**
     * Finds the events that made the run go wrong: before each of them, the bad outcome was less likely. The outcome is
     * the first broken rule, 5 seconds without a lasting leader, or no majority now. Returns `null` if there is none.
     *
     * This repeats the run many times, and can take half a minute. Call it in a worker.
     */
    hindsight(): Hindsight | null;
    /**
     * Returns the losses that the cluster survives now. It crashes servers in copies of the run, and writes there.
     */
    losses(): Losses;
    /**
     * Creates a cluster at time 0.
     *
     * @throws {RaftariumError} `malformed-options`, `not-a-number` or `out-of-range` if an option is invalid;
     * `no-randomness` if there is no seed and the system cannot provide a random one.
     */
    constructor(options?: SimulationOptions);
    /**
     * Returns the safest order of steps that replaces or restarts servers.
     *
     * @throws {RaftariumError} `malformed-options`, or `unsafe-plan` if the steps would stop writes, or would wait for
     * a server that can't get the log.
     */
    plan(goal: Goal): Plan;
    /**
     * Sets the name of a branch, which has 1 to 64 bytes. Without a name, removes the old one.
     *
     * @throws {RaftariumError} `not-a-number`, `not-a-string`, `unknown-branch` or `out-of-range`.
     */
    renameBranch(branch: BranchId, name?: string): void;
    /**
     * Returns the request with this ID, or `null` if there is none at the current time. Unlike `view`, it takes the same
     * time in short and long runs.
     *
     * @throws {RaftariumError} `not-a-number` or `out-of-range`.
     */
    request(id: number): ClientRequest | null;
    /**
     * Returns the safety rules that the simulation checks after every event, such as "A term has at most one leader."
     */
    static rules(): RuleInfo[];
    /**
     * Schedules a command for a later time. If the simulation has already gone beyond that time, this creates a new
     * branch.
     *
     * A command that can never work throws an error at once. A command may also turn out to be impossible when its
     * time comes, such as the crash of a server that is already down. It then leaves an event of type
     * `commandRefused`.
     *
     * Omitted settings get the values that the commands so far lead to. So give changes in the order of their times.
     *
     * @throws {RaftariumError} `in-the-past`, `out-of-range` or `not-a-number` for the time; `malformed-command`, or
     * the reason why the command can never be carried out.
     */
    schedule(at: Milliseconds, command: Command): void;
    /**
     * Goes forward or back to a time, and stops after all events of that moment.
     *
     * @throws {RaftariumError} `not-a-number` or `out-of-range`.
     */
    seek(at: Milliseconds): void;
    /**
     * Goes back to the time of the last event. If the simulation is already there, undoes that event. Returns `false`
     * at the start of the run.
     */
    stepBack(): boolean;
    /**
     * Processes the next event, and moves the time to it. Returns `false` if there are no more events.
     */
    stepForward(): boolean;
    /**
     * Switches to another branch. The time stays the same, or moves back to the end of that branch.
     *
     * @throws {RaftariumError} `not-a-number` or `unknown-branch`.
     */
    switchBranch(branch: BranchId): void;
    /**
     * Returns a branch as plain data: the seed, the options, and the commands with their times. Without an argument, it
     * returns the current branch. `JSON.stringify(sim)` works, too. `Simulation.fromJSON` creates the simulation again.
     *
     * The data has a `check` of the branch up to its end. A saved run stays as it was until you add a command.
     *
     * @throws {RaftariumError} `unknown-branch`.
     */
    toJSON(branch?: BranchId): Run;
    /**
     * Returns the run up to `now` as the JSON text of a scenario, with its steps and the final state. You can edit it
     * and use it as a test. `Simulation.fromScenario` and the command `raftarium run` play it, and reach the same
     * `hash`.
     *
     * @throws {RaftariumError} `out-of-range` if `now` is more than an hour, the longest time of a scenario.
     */
    toScenario(): string;
    /**
     * Returns an address that contains the run and its current time. It starts with `#`: put the address of the web page
     * before it to open the run there. `Simulation.fromURL` and the command `raftarium replay` also accept it. Unless
     * the address is a plain `#seed=…`, it contains a check of the run.
     *
     * @throws {RaftariumError} `out-of-range` if the run is too long for an address. `toJSON` has no such limit.
     */
    toURL(): string;
    /**
     * Returns the state of the cluster at the current time, as plain data. The result is a copy and never changes.
     *
     * Logs and requests grow with the run. Pass `{ last: 20 }` to get only the last 20 entries of each log, and the last
     * 20 requests.
     *
     * @throws {RaftariumError} `malformed-options` or `out-of-range`.
     */
    view(options?: ViewOptions): View;
    /**
     * Explains the current state, such as why an entry is not committed. The answer has 1 to 6 causes, the most direct
     * one first.
     *
     * @throws {RaftariumError} `malformed-question`, `not-a-number`, `out-of-range`, `unknown-server`, or `not-so` if
     * the question assumes something that is not true.
     */
    why(question: Question): Explanation;
    /**
     * All branches, oldest first. A command in the past creates a new branch. To undo a command, go back to a time
     * before it. To redo it, switch to its branch.
     */
    readonly branches: Branch[];
    /**
     * The latest time that the current branch has reached. After a jump back, it is later than `now`.
     */
    readonly end: Milliseconds;
    /**
     * The hash of all events up to `now`: 16 hexadecimal digits. Equal runs have the same hash on every machine.
     */
    readonly hash: string;
    /**
     * The leader with the highest term, or `null` if no server leads.
     */
    readonly leader: ServerId | null;
    /**
     * The current simulated time.
     */
    readonly now: Milliseconds;
    /**
     * The result of the scenario that created this simulation, or `null` if there was none. Later changes do not
     * affect it.
     */
    readonly outcome: ScenarioOutcome | null;
    /**
     * The random seed. The same seed and the same commands always produce the same run.
     */
    readonly seed: Seed;
}

/**
 * Returns the answers.
 *
 * # Errors
 *
 * If an argument is invalid.
 */
export function whiteboardAnswer(text: any, moment: any): WhiteboardAnswer;

/**
 * Returns the examples.
 */
export function whiteboardExamples(): WhiteboardExample[];

/**
 * Returns the answers as Markdown.
 *
 * # Errors
 *
 * If an argument is invalid.
 */
export function whiteboardMarkdown(text: any, moment: any, options: any): string;

/**
 * Returns the sequence diagram.
 *
 * # Errors
 *
 * If an argument is invalid.
 */
export function whiteboardMermaid(text: any, moment: any): string;

/**
 * Returns the strip of pictures.
 *
 * # Errors
 *
 * If an argument is invalid.
 */
export function whiteboardSVG(text: any, moment: any): string;

/**
 * Returns the JSON text of the scenario.
 *
 * # Errors
 *
 * If an argument is invalid, or no run can begin with the logs.
 */
export function whiteboardScenario(text: any, moment: any): string;

/**
 * Returns the answers as plain text.
 *
 * # Errors
 *
 * If an argument is invalid.
 */
export function whiteboardText(text: any, moment: any, options: any): string;

