// Describes a live cluster in a sentence. On a phone, it fits into one line, so that the picture does not move.

// Returns the leader with the highest term, or `undefined`.
export const findLeader = ({ servers }) =>
  servers.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];

// The author of a whiteboard names its servers.
export const nameOf = ({ id, name }) => name ?? `S${id}`;

export const roleOf = ({ role }) => (role === "preCandidate" ? "candidate" : (role ?? "crashed"));

// Returns the text below the term of an entry.
export function commandOf({ index, term, op, membership }) {
  if (!op) return membership ? "members" : "no-op";
  // In given logs, the simulation stores the command `add` as `entry=add`, and a bare term as `entry=INDEX`.
  if (op.key === "entry" && op.value) return op.value === `${index}` ? "" : op.value;
  // A scenario can describe a log by its terms alone.
  if (op.key === `entry ${index}` && op.value === `term ${term}`) return "";
  return op.value ? `${op.key}=${op.value}` : `${op.key} ${op.type}`;
}

export function describe(view) {
  const { servers } = view;
  const up = servers.filter(({ role }) => role);
  if (up.length * 2 <= servers.length) return `Only ${up.length} of ${servers.length} are up: no majority.`;
  const leader = findLeader(view);
  if (leader) return `S${leader.id} leads term ${leader.term}.`;
  const candidate = up.find(({ role }) => role === "candidate");
  return candidate ? `S${candidate.id} asks for votes.` : "There is no leader.";
}
