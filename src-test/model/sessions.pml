/*
 * The age of one session on three voters, through leader changes, restarts, a reconnect and a reconfiguration.
 * Run it with ./check-sessions. docs/internals/model.md has the bounds and says what is left out.
 *
 * The session is active once, at any leader and at any time. Further activity could only lower its ages.
 * The property: once that activity is confirmed, no leader counts more silence than has really passed since.
 *
 * As in zab.pml, packets have no queues. A lost packet is a connection that has closed before it.
 * A late packet is one that arrives at once at a voter that then pauses. A replaced leader keeps running.
 */

/* The rules. A run can remove one. */
#define CONFIRM_BY_QUORUM     1
#define SEND_ACTIVITY         2
#define SEND_ACTIVITY_ON_JOIN 3
#define MARKER_FORGETS        4
#define OLDER_LEADER_FORGETS  5
#define REPORTS_OF_QUORUM     6
#define LOWEST_AGE            7
#define UNKNOWN_IS_ZERO       8
#define REPORTS_BEFORE_AGES   9
#define SAME_MEMBERS         10
#define rule(r) (without != r)

hidden byte epochs;    /* the number of leaders */
hidden byte ageMax;    /* times stop here */
hidden byte reconfig;  /* 1: a leader may commit a reconfiguration */
hidden byte without;   /* the removed rule, or 0 */
hidden byte witness;   /* 1: fail when a leader continues the count of a confirmed activity */

#define UNKNOWN 255
#define min(a, b) ((a) < (b) -> (a) : (b))
#define older(age, by) ((age) == UNKNOWN -> UNKNOWN : min((age) + (by), ageMax))
#define reported(age) ((age) != UNKNOWN -> (age) : (rule(UNKNOWN_IS_ZERO) -> 0 : ageMax))
#define lower(a, b) (((a) < (b)) == rule(LOWEST_AGE) -> (a) : (b))

/* Sets of servers are bit masks. A reconfiguration leaves server 2 as the only voter. */
#define only(i) (1 << (i))
#define has(set, i) (((set) >> (i)) & 1)
#define majority(set) (has(set, 0) + has(set, 1) + has(set, 2) >= 2)
#define quorum(set, e) (reconfiguredIn && (e) > reconfiguredIn -> has(set, 2) : majority(set))

typedef Server {
  byte promised;
  byte age;
  /* The remaining fields are 0 unless it leads, in the epoch that it has promised. */
  bit leads;
  bit isOlder;         /* ZooKeeper, or paddock.keepConnections=false */
  bit hasInherited;
  byte count;          /* the silence by which it would expire the session */
  byte sinceHeartbeat;
  byte followers;
  byte joined;         /* the followers that have had a heartbeat */
  byte complete;       /* those that have received all ages */
  byte reporters;
  byte lowest          /* of the reports */
};
Server s[3];

byte epoch;
byte reconfiguredIn;
bit agesPredateMembers;

byte activeIn;         /* the epoch of the leader that heard the client; 0 before that */
bit unsent;            /* no heartbeat has followed the activity yet */
byte responded;        /* the servers that have had a later heartbeat */
byte logged;           /* the servers that have logged the marker of the reconnect */
bit confirmed;
byte silence;          /* real time since the activity */

hidden byte i, j, tooEarly;
#define heard(l) (s[l].leads && s[l].promised == activeIn)

inline disconnect(v) {
  for (j : 0 .. 2) {
    s[j].followers = s[j].followers & ~only(v);
    s[j].joined = s[j].joined & ~only(v);
    s[j].complete = s[j].complete & ~only(v)
  }
}

inline leave(v) {
  disconnect(v);
  if :: heard(v) -> unsent = 0; responded = 0; logged = 0 :: else fi;
  s[v].leads = 0; s[v].isOlder = 0; s[v].hasInherited = 0; s[v].count = 0; s[v].sinceHeartbeat = 0;
  s[v].followers = 0; s[v].joined = 0; s[v].complete = 0; s[v].reporters = 0; s[v].lowest = 0
}

inline follow(v, l) {
  leave(v);
  s[v].promised = s[l].promised;
  s[l].followers = s[l].followers | only(v);
  if :: s[l].isOlder && rule(OLDER_LEADER_FORGETS) -> s[v].age = UNKNOWN :: else fi
}

inline lead(l, old) {
  leave(l);
  epoch++;
  s[l].promised = epoch; s[l].leads = 1; s[l].isOlder = old;
  if :: old -> s[l].age = UNKNOWN :: else fi
}

inline runClock(l) {
  s[l].count = older(s[l].count, 1);
  s[l].age = older(s[l].age, 1);
  s[l].sinceHeartbeat = (s[l].joined -> older(s[l].sinceHeartbeat, 1) : 0);
  s[l].lowest = (s[l].reporters -> older(s[l].lowest, 1) : 0)
}

inline heartbeat(l) {
  if :: heard(l) && unsent && !s[l].isOlder -> s[l].age = s[l].count :: else fi;
  for (i : 0 .. 2) {
    if
    :: has(s[l].followers, i) && !s[l].isOlder ->
      if
      :: (s[l].hasInherited || !rule(REPORTS_BEFORE_AGES)) && !has(s[l].complete, i) ->
        s[i].age = s[l].age;
        s[l].complete = s[l].complete | only(i)
      :: else ->
        if
        :: heard(l) && (has(s[l].joined, i) -> unsent && rule(SEND_ACTIVITY) : unsent || rule(SEND_ACTIVITY_ON_JOIN)) ->
          s[i].age = s[l].age
        :: else -> s[i].age = older(s[i].age, has(s[l].joined, i) * s[l].sinceHeartbeat)
        fi
      fi;
      s[l].joined = s[l].joined | only(i)
    :: else
    fi
  }
  s[l].sinceHeartbeat = 0;
  if :: heard(l) -> unsent = 0; responded = responded | s[l].followers | only(l) :: else fi
}

inline logMarker(v) {
  logged = logged | only(v);
  if :: rule(MARKER_FORGETS) -> s[v].age = UNKNOWN :: else fi
}

inline inherit(l) {
  i = (agesPredateMembers && l == 2 && rule(SAME_MEMBERS) -> 0 : reported(s[l].age));
  if :: s[l].reporters -> i = lower(i, s[l].lowest) :: else fi;
  assert(!(witness && confirmed && i > s[l].count));
  s[l].age = i;
  if :: i > s[l].count -> s[l].count = i :: else fi;
  if :: l == 2 -> agesPredateMembers = 0 :: else fi;
  s[l].hasInherited = 1; s[l].reporters = 0; s[l].lowest = 0
}

#define countsTooMuch(l) (s[l].leads && s[l].promised >= activeIn && s[l].count > silence)

inline check() {
  if
  :: activeIn && (quorum(responded, activeIn) || quorum(logged, activeIn) || !rule(CONFIRM_BY_QUORUM)) -> confirmed = 1
  :: else
  fi;
  if :: confirmed -> responded = 0; logged = 0 :: else fi;
  tooEarly = confirmed && (countsTooMuch(0) || countsTooMuch(1) || countsTooMuch(2));
  assert(!tooEarly)
}

/* Without a reconfiguration the servers are alike, so the first election has one result. */
#define mayElect(l, v) (epoch < epochs && !reconfiguredIn && (epoch || reconfig || (l == 0 && v == 1)))

/* A run ends when no count can exceed the silence any more. */
#define STEP(guard, text, a, b, action) :: d_step { silence < ageMax && (guard) -> printf(text, a, b); action; check() }

#define OF_PAIR(l, v) \
  STEP(mayElect(l, v), "%d leads with %d\n", l, v, lead(l, 0); follow(v, l)) \
  STEP(mayElect(l, v), "%d leads as ZooKeeper with %d\n", l, v, lead(l, 1); follow(v, l)) \
  STEP(s[l].leads && s[v].promised <= s[l].promised, "%d connects to %d\n", v, l, follow(v, l)) \
  STEP(heard(l) && logged && has(s[l].followers & ~logged, v), "%d logs the marker of %d\n", v, l, logMarker(v)) \
  STEP(has(s[l].joined, v) && !s[l].hasInherited && !s[l].reporters, "%d reports to %d\n", v, l, \
    s[l].reporters = only(v); s[l].lowest = reported(older(s[v].age, s[l].sinceHeartbeat)))

#define OF_SERVER(l, a, b) \
  OF_PAIR(l, a) \
  OF_PAIR(l, b) \
  STEP(true, "%d leaves epoch %d\n", l, s[l].promised, leave(l)) \
  STEP(true, "%d restarts in epoch %d\n", l, s[l].promised, leave(l); s[l].age = UNKNOWN) \
  STEP(s[l].leads, "%d sends a heartbeat to the set %d\n", l, s[l].followers, heartbeat(l)) \
  STEP(s[l].leads && !activeIn, "%d hears a ping in epoch %d\n", l, s[l].promised, \
    activeIn = s[l].promised; unsent = 1; s[l].count = 0) \
  STEP(s[l].leads && !activeIn, "%d hears a reconnect in epoch %d\n", l, s[l].promised, \
    activeIn = s[l].promised; unsent = 1; s[l].count = 0; logMarker(l)) \
  STEP(s[l].leads && !s[l].isOlder && !s[l].hasInherited && !(heard(l) && unsent) \
      && (quorum(s[l].reporters | only(l), s[l].promised) || !rule(REPORTS_OF_QUORUM)), \
    "%d inherits from the set %d\n", l, s[l].reporters, inherit(l)) \
  STEP(reconfig && s[l].leads && !reconfiguredIn && majority(s[l].followers | only(l)) && has(s[l].followers | only(l), 2), \
    "%d commits the reconfiguration in epoch %d\n", l, s[l].promised, \
    reconfiguredIn = s[l].promised; agesPredateMembers = 1; leave(l))

/* Real time passes, and the clocks of any leaders run. Time without a running clock cannot break the property. */
#define leaders (s[0].leads | s[1].leads << 1 | s[2].leads << 2)
#define TIME(set) STEP((leaders & set) == set, "%d unit of time passes for the set %d\n", 1, set, \
  silence = (activeIn -> older(silence, 1) : 0); \
  for (i : 0 .. 2) { if :: has(set, i) -> runClock(i) :: else fi }; skip)

init {
  d_step {
    c_code { epochs = atoi(getenv("EPOCHS")); ageMax = atoi(getenv("TIME")); reconfig = atoi(getenv("RECONFIG")); };
    c_code { without = atoi(getenv("WITHOUT")); witness = atoi(getenv("WITNESS")); };
    s[0].age = ageMax; s[1].age = ageMax; s[2].age = ageMax
  }
  do
  OF_SERVER(0, 1, 2)
  OF_SERVER(1, 0, 2)
  OF_SERVER(2, 0, 1)
  STEP(epoch < epochs && reconfiguredIn, "%d leads alone after epoch %d\n", 2, epoch, lead(2, 0))
  TIME(1) TIME(2) TIME(3) TIME(4) TIME(5) TIME(6)
  od
}
