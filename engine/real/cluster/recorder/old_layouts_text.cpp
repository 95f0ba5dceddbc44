#include "engine/real/cluster/recorder/old_layouts.h"

namespace lightcone::real::cluster {

// This text describes stored files, so it never changes.
constinit const std::string_view oldLayoutsText = R"(
record HybridTime physical:int logical:uint
record DiceState a:uint b:uint c:uint d:uint seed:uint
record ArmedTimer kind:uint about:uint left:duration
enum Sync forced lazy
record PendingWrite sync:Sync record:text
record Checkpoint incarnation:uint entry:uint time:HybridTime state:text disk:text dice:DiceState
  alarms:list.ArmedTimer synced:uint unsynced:list.PendingWrite paused:bool
record NodeJoined checkpoint:Checkpoint
record Booted again:bool disk:text
record MessageName from:node incarnation:uint step:uint index:uint
record MessageDelivered message:MessageName body:text
record TimerFired kind:uint about:uint
record RequestReceived request:request body:text
record WritesSynced writes:uint
enum DropReason loss cut down rule hand
record MessageDropped message:MessageName to:node reason:DropReason
record ContactChanged peer:node up:bool why:text
record FaultInjected by:text line:text
enum LifeChange paused resumed stopping stoodStill
record LifeChanged pulse:LifeChange why:text
record TimedMessage input:MessageDelivered timeLeft:duration
record TimedRequest input:RequestReceived timeLeft:duration age:duration
enum Answer done refused redirected unknown
record RequestDeclined request:TimedRequest answer:Answer why:text
variant AnyWhat Booted MessageDelivered TimerFired RequestReceived WritesSynced MessageDropped
  ContactChanged FaultInjected LifeChanged TimedMessage TimedRequest RequestDeclined
record Entry number:uint time:HybridTime now:instant what:AnyWhat
record InputRecorded entry:Entry
record InputsLost why:text
record ProcessEnded why:text
record ReachabilityChanged heard:bool why:text
record UserActed line:text request:request node:node
record RequestTimedOut request:request
record Remarked text:text
record OpenRequest id:request at:node body:text
enum Life notStarted up paused crashed
record MemberImage node:node life:Life checkpoint:optional.Checkpoint offset:duration
  aheadIncarnation:uint aheadEntry:uint aheadSynced:uint doubted:HybridTime
record PartBegan faults:list.text requests:list.OpenRequest members:list.MemberImage
variant AnyWhat#2 NodeJoined InputRecorded InputsLost ProcessEnded ReachabilityChanged UserActed
  RequestTimedOut Remarked PartBegan
record Input node:node at:instant offset:optional.duration past:bool untold:list.node what:AnyWhat#2
  began:optional.int

enum ReadMode readIndex lease log
enum Mistake none commitOldTermByCounting forgetsVote readsFromDeposedLeader unsafeMembershipChange
  acknowledgesBeforeDurable noConsistencyCheck countsUnwritten forgetsClients changesMembersTooEarly
  heartbeatsWithoutDisk leaseGuardsOnlyHigherTerms countsLostVotes
record Parameters nodes:uint spares:uint electionTimeoutLow:duration electionTimeoutHigh:duration
  heartbeat:duration preVote:bool checkQuorum:bool readMode:ReadMode leaseDriftBound:real
  maxBatch:uint window:uint grouped:bool thriftyDelay:duration snapshotThreshold:uint
  snapshotChunk:uint logs:text mistake:Mistake catchUpWindow:uint catchUpLog:uint
  checksNewMajority:bool release:text
enum Role follower preCandidate candidate leader learner
record NoOp
record Put key:text value:text
record Get key:text
record Delete key:text
record Cas key:text expected:optional.text desired:text
record Configuration voters:set.node oldVoters:set.node learners:set.node
variant AnyCommand NoOp Put Get Delete Cas Configuration
record Entry#2 term:uint request:request command:AnyCommand
enum Flow probe replicate snapshot
record Progress flow:Flow waiting:bool inFlight:list.uint heardAt:instant round:uint
  snapshotIndex:uint snapshotOffset:uint snapshotData:optional.text
record PlacedConfiguration index:uint configuration:Configuration
enum Outcome done found notFound mismatch stale expired
record Result outcome:Outcome value:optional.text
record Session sequence:uint lastUse:uint result:Result
record Store entries:map.text.text sessions:map.node.Session expired:set.node uses:uint
  mostSessions:uint
record Snapshot lastIndex:uint lastTerm:uint configuration:Configuration store:Store
record PartialSnapshot lastIndex:uint lastTerm:uint data:text
record CatchUp round:uint until:uint begun:instant done:bool
record MemberChange request:request voters:set.node catchUp:map.node.CatchUp
record Transfer request:request to:node told:bool
record PendingRead request:request key:text readIndex:uint round:uint
record Round number:uint begun:instant
record Unanswered end:uint bytes:uint load:uint sentAt:instant isTimed:bool
record Lateness rounds:uint since:instant counted:instant fits:uint
record Feed snapshot:optional.uint unanswered:list.Unanswered window:uint quickest:optional.duration
  late:optional.Lateness repeats:uint repeatsNext:bool round:uint heardAt:optional.instant
  needs:optional.uint
record Feeds to:map.node.Feed heldUpTo:uint heldBytes:uint
record Pace maxBytes:uint timed:optional.Unanswered
record Raft role:Role term:uint votedFor:node votes:set.node log:list.Entry#2 commitIndex:uint
  lastApplied:uint leader:node nextIndex:map.node.uint matchIndex:map.node.uint
  progress:map.node.Progress written:uint gathers:bool holdsEntries:bool quorum:uint
  configurations:list.PlacedConfiguration store:Store logStart:uint discardedTerm:uint
  snapshot:optional.Snapshot receiving:optional.PartialSnapshot change:optional.MemberChange
  transfer:optional.Transfer handsOver:bool reads:list.PendingRead rounds:list.Round round:uint
  confirmedRound:uint leaseUntil:instant heardLeaderAt:optional.instant preVoteTerm:uint
  receivingTerm:uint newestRead:optional.PendingRead feeds:Feeds pace:Pace
record Durable term:uint votedFor:node log:list.Entry#2 logStart:uint discardedTerm:uint
  snapshot:optional.Snapshot receiving:optional.PartialSnapshot
record RequestPreVote term:uint lastLogIndex:uint lastLogTerm:uint
record PreVote term:uint granted:bool
record RequestVote term:uint lastLogIndex:uint lastLogTerm:uint transfer:bool
record Vote term:uint granted:bool
record AppendEntries term:uint prevLogIndex:uint prevLogTerm:uint entries:list.Entry#2
  leaderCommit:uint round:uint
record Appended term:uint success:bool index:uint conflictTerm:uint conflictIndex:uint round:uint
record InstallSnapshot term:uint lastIndex:uint lastTerm:uint configuration:Configuration
  offset:uint data:text done:bool round:uint
record SnapshotStored term:uint lastIndex:uint offset:uint done:bool round:uint
record TimeoutNow term:uint
record Replicate
variant AnyMessage RequestPreVote PreVote RequestVote Vote AppendEntries Appended InstallSnapshot
  SnapshotStored TimeoutNow Replicate
record AddServer server:node
record RemoveServer server:node
record ChangeMembers voters:set.node
record TransferLeadership to:node
record Campaign
variant AnyRequest Put Get Delete Cas AddServer RemoveServer ChangeMembers TransferLeadership
  Campaign
record SetHardState term:uint votedFor:node
record Append index:uint entries:list.Entry#2
record Truncate from:uint
record SaveSnapshot snapshot:optional.Snapshot keepAfter:uint
record SnapshotChunk lastIndex:uint lastTerm:uint offset:uint data:text
record AdoptSnapshot lastIndex:uint lastTerm:uint configuration:Configuration
variant AnyWrite SetHardState Append Truncate SaveSnapshot SnapshotChunk AdoptSnapshot
enum Timer election heartbeat transfer leaderLost heldEntries peerReplaced
record raft input:Input parameters:Parameters state:Raft disk:Durable message:AnyMessage
  request:AnyRequest write:AnyWrite timer:Timer

enum Mode single multi
enum QuorumKind counted grid
enum Learning distinguished everyone
enum ReadMode#2 log lease
enum Mistake#2 none forgetsPromise ignoresAccepted sharedBallots disjointQuorums skipsOpenSlots
  acceptsBeforeDurable staleReads countsLostVotes
record Parameters#2 mode:Mode nodes:uint proposers:text acceptors:text learners:text
  quorums:QuorumKind q1:uint q2:uint columns:uint learning:Learning electionTimeoutLow:duration
  electionTimeoutHigh:duration heartbeat:duration retry:duration backOff:duration
  mostBackOff:duration catchUp:duration reads:ReadMode#2 leaseDriftBound:real window:uint
  maxBatch:uint snapshotThreshold:uint snapshotChunk:uint mistake:Mistake#2 catchUpWindow:uint
  catchUpLog:uint preVote:bool release:text
enum Role#2 follower acceptor learner preparing proposing proposer leader
record Gap
record Decree value:text
variant AnyCommand#2 Gap NoOp Decree Put Get Delete Cas
record Entry#3 ballot:uint request:request command:AnyCommand#2
record Want request:request command:AnyCommand#2 slot:uint
record Tally ballot:uint acceptors:set.node value:Entry#3
record Snapshot#2 last:uint store:Store
record PartialSnapshot#2 last:uint data:text
record SnapshotImage last:uint data:text store:Store
record Peer heardAt:instant round:uint
record Overdue before:uint round:uint
record Backoff repeats:uint repeatedAt:instant
record Deadline at:optional.instant
record WaitingWant request:request deadline:Deadline
record BusyAcceptor feed:Feed next:uint heldAt:instant laggedAt:instant
record Paxos role:Role#2 ballot:uint leader:node votes:set.node log:list.Entry#3 chosenIndex:uint
  lastApplied:uint quorum:uint promisedBy:set.node wants:list.Want found:map.uint.Entry#3
  tallies:map.uint.Tally chosenAhead:set.uint nextSlot:uint inherited:uint openAtHeartbeat:uint
  store:Store logStart:uint snapshot:optional.Snapshot#2 receiving:optional.PartialSnapshot#2
  image:optional.SnapshotImage refusals:uint peers:map.node.Peer rounds:list.Round round:uint
  leaseUntil:instant heardLeaderAt:optional.instant onRecord:bool wantsAtBallot:uint readKey:text
  feeds:Feeds heardChosen:uint leaderless:optional.set.node pace:Pace overdue:map.node.Overdue
  backlogs:map.node.uint backoffs:map.node.Backoff largeBallots:uint waiting:list.WaitingWant
  busy:map.node.BusyAcceptor lateSince:map.node.instant
record Durable#2 ballot:uint log:list.Entry#3 logStart:uint chosen:uint snapshot:optional.Snapshot#2
record Prepare ballot:uint from:uint
record Promise ballot:uint first:uint entries:list.Entry#3 chosen:uint
record Accept ballot:uint first:uint entries:list.Entry#3 chosen:uint
record Accepted ballot:uint first:uint last:uint entries:list.Entry#3
record Nack ballot:uint promised:uint
record Heartbeat ballot:uint chosen:uint round:uint
record Alive ballot:uint round:uint
record Learn from:uint snapshot:uint offset:uint
record Chosen first:uint entries:list.Entry#3 chosen:uint
record SnapshotPiece last:uint offset:uint data:text done:bool
variant AnyMessage#2 Prepare Promise Accept Accepted Nack Heartbeat Alive Learn Chosen SnapshotPiece
record Propose value:text
record Inquire
variant AnyRequest#2 Put Get Delete Cas Propose Inquire Campaign
record Pledge ballot:uint
record Vote#2 first:uint entries:list.Entry#3 chosen:uint
record Lesson first:uint entries:list.Entry#3 chosen:uint
record SaveSnapshot#2 snapshot:optional.Snapshot#2 keepAfter:uint
variant AnyWrite#2 Pledge Vote#2 Lesson SaveSnapshot#2
enum Timer#2 election heartbeat retry backOff catchUp peerReplaced
record paxos input:Input parameters:Parameters#2 state:Paxos disk:Durable#2 message:AnyMessage#2
  request:AnyRequest#2 write:AnyWrite#2 timer:Timer#2

enum Strategy primaryBackup chain quorum
enum Acknowledge sync semiSync async
enum Reads single any
enum Guarantees none readYourWrites monotonicReads both
enum Versioning vectorClock lastWriterWins
enum Mistake#3 none noFencing acknowledgesOnReceipt promotesLaggard weakQuorums trustsClocks
  trustsOldHeartbeats
record Parameters#3 strategy:Strategy nodes:uint acknowledge:Acknowledge k:uint reads:Reads
  guarantees:Guarantees maxStaleness:duration heartbeat:duration suspectAfter:duration
  lease:duration leaseDriftBound:real window:uint maxBatch:uint snapshotThreshold:uint
  snapshotChunk:uint n:uint r:uint w:uint versions:Versioning sloppy:bool readRepair:bool
  hintAfter:duration handoff:duration antiEntropy:duration merkleDepth:uint giveUpAfter:duration
  mistake:Mistake#3 fallBack:bool dropAfter:duration catchUpWindow:uint catchUpLog:uint
  admitsUnderLoad:bool repeatsSeal:bool countsUnacknowledged:bool dropsDeaf:bool
  avoidsDeadViews:bool retiresOldDisk:bool release:text
enum Role#3 monitor primary backup head middle tail joining fenced replica
variant AnyCommand#3 Put Delete Cas
record Entry#4 epoch:uint at:instant request:request command:AnyCommand#3
record Snapshot#3 last:uint starts:map.uint.uint store:Store
record Follower next:uint match:uint heardAt:optional.instant echo:instant resentFrom:uint
  resentAt:instant
record PendingWrite#2 request:request index:uint
record PendingRead#2 request:request key:text
record PartialSnapshot#3 last:uint starts:map.uint.uint data:text
record SnapshotImage#2 last:uint starts:map.uint.uint data:text store:Store
record Token epoch:uint index:uint
record PastRead client:node key:text applied:uint at:instant written:Token seen:Token
record LostRange first:uint last:uint
record Report epoch:uint last:uint lastEpoch:uint heardAt:instant servedAt:optional.instant
record Sealing epoch:uint asked:set.node answers:map.node.Token deadline:instant
record Watch reports:map.node.Report leasedAt:map.node.instant sealing:optional.Sealing
  candidates:map.node.Token upAt:instant failovers:uint unavailable:duration recovery:duration
  lost:map.uint.LostRange lostEntries:uint
record Dot node:node number:uint
record Clock upTo:map.node.uint beyond:set.Dot
record Version dot:Dot context:Clock at:instant request:request value:optional.text
record HintKey owner:node key:text
enum Phase reading writing
record Coordination request:request key:text isRead:bool phase:Phase value:optional.text
  context:Clock looksFirst:bool versions:list.Version found:map.node.list.Version asked:set.node
  acks:set.node answered:optional.list.Version begunAt:instant
record Caller sequence:uint written:Version
record DeferredAsk operation:uint phase:Phase owner:node
record MerkleLeaf range:uint place:uint
record PacedPeer feed:Feed sent:uint tags:list.uint probes:Backoff asks:list.DeferredAsk
  leaves:list.MerkleLeaf nextHint:optional.text lastHint:uint fullAt:instant
record Batching messages:Feed pace:Pace fullAt:instant quickestReturn:optional.duration
record FollowerFlow timed:optional.Unanswered quickest:optional.duration heardAt:optional.instant
  fellSilent:bool stalls:uint stalledAt:instant batching:optional.Batching
record ConcurrencyLimit max:uint hasTimedOut:bool quickest:optional.duration responses:uint
record ConcurrencyLimits of:map.node.ConcurrencyLimit
record Replication role:Role#3 epoch:uint members:list.node waitsFor:set.node log:list.Entry#4
  commit:uint applied:uint lagEntries:uint lagTime:duration store:Store logStart:uint
  starts:map.uint.uint snapshot:optional.Snapshot#3 promised:uint leaseUntil:optional.instant
  readyAt:uint confirmed:bool admitting:set.node followers:map.node.Follower
  writes:list.PendingWrite#2 reads:map.node.PendingRead#2 receiving:optional.PartialSnapshot#3
  image:optional.SnapshotImage#2 feeder:node feederEcho:instant freshAsOf:instant
  pastReads:list.PastRead staleReads:uint worstStaleness:duration lost:map.uint.LostRange
  watch:optional.Watch conflicts:uint versions:map.text.list.Version hints:map.HintKey.list.Version
  issued:map.text.uint operations:map.uint.Coordination suspects:set.node compared:uint
  repaired:uint agreed:uint partsAt:uint answered:optional.PendingRead#2 callers:map.node.Caller
  feeds:Feeds unacknowledged:map.uint.uint writer:node idleSince:map.node.instant
  barredUntil:map.node.uint untoldViews:uint overdue:map.node.uint paced:map.node.PacedPeer
  congestedAt:optional.instant flows:map.node.FollowerFlow lateLeaseAt:optional.instant
  messageLimits:ConcurrencyLimits readmitted:set.node
record View epoch:uint members:list.node
record Durable#3 view:View promised:uint log:list.Entry#4 logStart:uint snapshot:optional.Snapshot#3
  required:set.node lost:map.uint.LostRange versions:map.text.list.Version
  hints:map.HintKey.list.Version issued:map.text.uint
record Alive#2 epoch:uint at:instant last:uint lastEpoch:uint serves:bool lost:map.uint.LostRange
record Lease view:View at:optional.instant
record Admit epoch:uint node:node
record Seal epoch:uint
record Sealed epoch:uint last:Token
record Ship view:View after:uint afterEpoch:uint entries:list.Entry#4 last:uint commit:uint
  at:instant echo:instant
record Ack epoch:uint match:uint commit:uint at:instant
record Missing epoch:uint from:uint before:uint snapshot:uint offset:uint at:instant
record Piece view:View last:uint starts:map.uint.uint offset:uint data:text done:bool
record Outdated epoch:uint
record AskTail epoch:uint request:request
record TailSays epoch:uint request:request commit:uint
record StoreVersions operation:uint key:text versions:list.Version owner:node
record Stored operation:uint
record Fetch operation:uint key:text
record Fetched operation:uint versions:list.Version
record HandOff key:text versions:list.Version
record HandedOff key:text received:Clock
record Compare range:uint place:uint hash:uint
record Exchange range:uint place:uint keys:map.text.list.Version reply:bool
variant AnyMessage#3 Alive#2 Lease Admit Seal Sealed Ship Ack Missing Piece Outdated AskTail
  TailSays StoreVersions Stored Fetch Fetched HandOff HandedOff Compare Exchange
record GetAfter key:text written:Token seen:Token
record PutOver key:text value:text context:Clock
record DeleteOver key:text context:Clock
variant AnyRequest#3 Put Get Delete Cas GetAfter PutOver DeleteOver
record Append#2 first:uint entries:list.Entry#4
record TakeView view:View
record Promise#2 epoch:uint
record Require epoch:uint node:node
record Discard first:uint lost:map.uint.LostRange
record SaveSnapshot#3 snapshot:optional.Snapshot#3 keepAfter:uint
record Rebuild snapshot:optional.Snapshot#3 lost:map.uint.LostRange
record Keep key:text versions:list.Version
record Hold hint:HintKey versions:list.Version
record Issue key:text number:uint
variant AnyWrite#3 Append#2 TakeView Promise#2 Require Discard SaveSnapshot#3 Rebuild Keep Hold
  Issue
enum Timer#3 heartbeat lease watch hint giveUp handoff antiEntropy peerReplaced
record replication input:Input parameters:Parameters#3 state:Replication disk:Durable#3
  message:AnyMessage#3 request:AnyRequest#3 write:AnyWrite#3 timer:Timer#3

enum Strategy#2 range modulo consistent rendezvous column
enum Mistake#4 none noVersionCheck oldOwnerServes moduloSoldAsCheap
record Parameters#4 strategy:Strategy#2 nodes:uint spares:uint routers:uint slots:uint tokens:uint
  weights:text bounds:text groups:text chunk:uint concurrentMoves:uint splitKeys:uint splitLoad:uint
  mergeKeys:uint balance:bool retry:duration report:duration retention:duration lease:duration
  leaseDriftBound:real mistake:Mistake#4 cancelsMoves:bool silentAfter:uint loadMemory:uint
  release:text
enum Role#4 router mapService storage
record Place begin:text end:text shard:uint epoch:uint owner:node movesTo:node share:real
enum Membership active draining lost
record Store#2 weight:uint membership:Membership
enum ChangeKind move grant split merge
enum ChangeStep working releasing
record Change number:uint kind:ChangeKind step:ChangeStep shard:uint other:uint from:node to:node
  at:text
record Resize node:node joins:bool shards:uint share:real least:real keys:uint monotone:bool
record Planned version:uint moves:uint share:real least:real
record Answered sequence:uint answer:Planned
record Directory version:uint places:list.Place stores:map.node.Store#2 newest:uint
  changes:map.uint.Change wishes:map.uint.node joins:set.uint resize:Resize
  answered:map.node.Answered
enum Standing owned frozen retired gone
record Shard begin:text end:text epoch:uint standing:Standing to:node handed:uint asked:uint
  entries:map.text.text sessions:map.node.Session
record Incoming begin:text end:text from:node number:uint attempt:uint pieces:uint
  entries:map.text.text
record Holdings founded:bool shards:map.uint.Shard incoming:map.uint.Incoming attempts:uint
variant AnyOperation Put Get Delete Cas
record Query from:text to:optional.text columns:set.text
record Span begin:text end:text
record Ask number:uint begun:instant tries:uint waits:bool operation:optional.AnyOperation
  query:optional.Query missing:list.Span found:map.text.text nodes:set.node
record Touching one:uint several:uint nodes:uint last:node took:duration
record StoreLoad shards:uint keys:uint rate:uint
record KnownLoad keys:uint rate:uint
enum Phase#2 copying catchingUp handingOver
record Cell key:text value:optional.text
record Outgoing number:uint to:node attempt:uint phase:Phase#2 piece:uint cells:list.Cell
  rest:list.text dirty:set.text rounds:uint
record Do request:request router:node shard:uint epoch:uint operation:AnyOperation
record Asked requests:uint recent:list.text
record AverageLoad requests:real seconds:real
record SentCopies first:uint last:uint
record OpenQuestions open:map.uint.SentCopies sent:uint answered:uint heardAt:instant
  quietSince:instant doublings:uint
record Repeats to:map.node.OpenQuestions
record Probes sent:uint beforePiece:uint beforeAnswer:uint areAnswered:bool
record Partitioning role:Role#4 version:uint load:uint directory:Directory holdings:Holdings
  places:list.Place asks:map.request.Ask asksBegun:uint touching:Touching loads:map.node.StoreLoad
  skew:real known:map.uint.KnownLoad quiet:map.uint.instant balancedAt:instant
  leases:map.node.instant outgoing:map.uint.Outgoing held:list.Do asked:map.uint.Asked round:uint
  reports:map.uint.instant reportedAt:instant leaseUntil:instant silences:map.node.duration
  heardAt:instant averages:map.uint.AverageLoad deadlines:map.uint.Deadline repeats:Repeats
  mapAskedAt:instant probes:map.uint.Probes idleReports:uint
record Durable#4 directory:Directory holdings:Holdings
record AskMap version:uint
record NewMap version:uint places:list.Place
record Done request:request shard:uint epoch:uint result:Result
record Gather request:request spans:list.Place from:text to:optional.text columns:set.text
record Gathered request:request covered:list.Span cells:list.Cell
record Moved request:request places:list.Place
record Migrate number:uint shard:uint to:node
record Copy number:uint shard:uint begin:text end:text attempt:uint piece:uint cells:list.Cell
  last:bool sessions:map.node.Session
record Copied number:uint shard:uint attempt:uint piece:uint
record Adopted number:uint shard:uint keys:uint
record Handed number:uint shard:uint keys:uint
record Release number:uint shard:uint
record Released number:uint shard:uint
record Grant number:uint shard:uint begin:text end:text
record SplitShard number:uint shard:uint into:uint at:text
record MergeShards number:uint left:uint right:uint
record Reshaped number:uint done:bool at:text
record ShardLoad shard:uint keys:uint requests:uint
record Report#2 round:uint over:duration loads:list.ShardLoad
record Heard round:uint version:uint
variant AnyMessage#4 AskMap NewMap Do Done Gather Gathered Moved Migrate Copy Copied Adopted Handed
  Release Released Grant SplitShard MergeShards Reshaped Report#2 Heard
record Scan from:text to:text columns:set.text
record Project row:text columns:set.text
record Add node:node
record Drain node:node
record Lose node:node
record Move shard:uint to:node
record Split shard:uint at:optional.text
record Merge shard:uint
record Rebalance
variant AnyRequest#4 Put Get Delete Cas Scan Project Add Drain Lose Move Split Merge Rebalance
record FoundStore places:list.Place
record Execute shard:uint request:request operation:AnyOperation
record BeginAttempt attempt:uint
record KeepPiece from:node piece:Copy
record Adopt piece:Copy
record Freeze shard:uint number:uint to:node
record Retire shard:uint number:uint to:node
record Discard#2 shard:uint
record TakeOver grant:Grant
record CutShard shard:uint number:uint into:uint at:text right:list.text
record JoinShards left:uint right:uint number:uint done:bool self:node
record FoundMap places:list.Place stores:map.node.Store#2
record SetStore node:node store:Store#2 resize:Resize
record Wish shard:uint was:node to:node
record SetWishes wishes:list.Wish
record WishJoin shard:uint wished:bool
record BeginChange change:Change
record HandOver number:uint keys:uint
record EndChange number:uint done:bool at:text
record Answer#2 request:request answer:Planned
variant AnyWrite#4 FoundStore Execute BeginAttempt KeepPiece Adopt Freeze Retire Discard#2 TakeOver
  CutShard JoinShards FoundMap SetStore SetWishes WishJoin BeginChange HandOver EndChange Answer#2
enum Timer#4 again drive report resend discard
record partitioning input:Input parameters:Parameters#4 state:Partitioning disk:Durable#4
  message:AnyMessage#4 request:AnyRequest#4 write:AnyWrite#4 timer:Timer#4

enum Algorithm random roundRobin weightedRandom smoothWeighted leastConnections twoChoices
  boundedHash maglev
enum Strategy#3 none performance load geography
enum Reports responses probes
enum Service constant exponential logNormal bimodal
enum Mistake#5 none unlimitedRetries failuresLookIdle noSlowStart weightsOneByOne
  shallowHealthChecks forgetsDraining
record Parameters#5 agents:uint balancers:uint backends:uint algorithm:Algorithm strategy:Strategy#3
  weights:text tolerance:real reports:Reports latencyMemory:duration regions:text distances:text
  spillOver:real boundFactor:real virtualNodes:uint tableSize:uint timeout:duration
  deadline:duration attempts:uint backOff:duration mostBackOff:duration retryBudget:real
  retryReserve:uint hedgeAfter:duration cancels:bool upstreamTimeout:duration maxInFlight:uint
  probeEvery:duration unhealthyAfter:uint healthyAfter:uint ejectAfter:uint ejectFor:duration
  mostEjected:real slowStart:duration service:Service serviceTime:duration spread:real
  slowShare:real slowTimes:real concurrency:uint queueLimit:uint warmUp:duration coldTimes:real
  mistake:Mistake#5 keepsTurns:bool forgiveEvery:duration passOnAfter:uint release:text
enum Role#5 agent balancer backend warming degraded full
record Attempt number:uint balancer:node
record Open request:request key:text since:instant attempts:uint failures:uint underWay:list.Attempt
  avoid:set.node
record Ended request:request backend:node attempts:uint
record Configuration#2 version:uint weights:list.uint drained:set.node
enum Standing#2 up slowStart ejected down drained
record Report#3 waiting:uint running:uint utilisation:real boot:uint
record Upstream standing:Standing#2 inFlight:uint penalties:uint chosen:uint share:real
  latency:duration latencyAt:instant report:Report#3 sinceReport:uint failuresInRow:uint
  ejections:uint ejected:bool down:bool probesFailed:uint probesPassed:uint probe:uint
  startedSlowlyAt:optional.instant turn:uint
record Errand agent:node request:request attempt:uint backend:node sentAt:instant turn:uint
record Turn last:node current:map.node.int
record Job ticket:uint balancer:node arrived:instant
record Operated request:request version:uint
record Throughput served:real at:instant hadQueue:bool
record LoadBalancer role:Role#5 queue:uint utilisation:real served:uint failed:uint retries:uint
  hedges:uint ejections:uint asOf:instant boot:uint serial:uint open:map.uint.Open ended:list.Ended
  tokens:uint strays:set.node silent:map.node.instant lastBalancer:node
  configuration:Configuration#2 backends:map.node.Upstream errands:map.uint.Errand turn:Turn
  round:uint known:map.node.uint weightsToCome:list.uint waiting:list.Job running:map.uint.Job
  slow:real failing:real startedAt:instant meteredAt:instant operated:list.Operated
  throughputs:map.node.Throughput openLimit:uint limits:ConcurrencyLimits probedAt:instant
  lateProbes:map.node.duration
record Durable#5 boot:uint configuration:Configuration#2
record Ask#2 request:request attempt:uint key:text avoid:set.node
record Forward ticket:uint key:text attempt:uint
enum Outcome#2 served failed overloaded timedOut unavailable
record Response ticket:uint outcome:Outcome#2 report:Report#3
record Relay request:request attempt:uint outcome:Outcome#2 backend:node
record Cancel request:request attempt:uint
record Withdraw ticket:uint
record Probe round:uint
record ProbeAnswer round:uint passed:bool report:Report#3
record Configure configuration:Configuration#2
record Configured version:uint
variant AnyMessage#5 Ask#2 Forward Response Relay Cancel Withdraw Probe ProbeAnswer Configure
  Configured
record Fetch#2 key:text
record Weigh weights:list.uint
record Drain#2 backend:node
record Undrain backend:node
record Slow times:real
record Fail share:real
variant AnyRequest#5 Fetch#2 Weigh Drain#2 Undrain Slow Fail
record Booted#2 boot:uint
variant AnyWrite#5 Booted#2 Configuration#2
enum Timer#5 attempt retry hedge deadline upstream penalty probe readmit weigh service warm
record load_balancer input:Input parameters:Parameters#5 state:LoadBalancer disk:Durable#5
  message:AnyMessage#5 request:AnyRequest#5 write:AnyWrite#5 timer:Timer#5

enum Variant presumedNothing presumedAbort presumedCommit threePhase
enum Deadlocks waitDie timeout
enum Mistake#6 none votesBeforeForced tellsBeforeLogging abortsAloneAfterYes forgetsTooEarly
  releasesAtPrepare
record Parameters#6 variant:Variant coordinators:uint participants:uint data:text readOnlyVotes:bool
  cooperative:bool deadlocks:Deadlocks lockTimeout:duration restarts:uint restartAfter:duration
  workTimeout:duration voteTimeout:duration retry:duration inquiry:duration mistake:Mistake#6
  logsAborts:bool checksGuesses:bool release:text
enum Phase#3 idle working blocked collecting inDoubt preCommitting preCommitted terminating
  recovering committing aborting
enum Stage work vote decide acknowledge
enum Mark ahead now done undone
record Milestone stage:Stage mark:Mark
record Lock transaction:uint key:text exclusive:bool waits:bool age:uint since:instant
record Read key:text
record Write key:text value:text
record Add#2 key:text amount:int
record Take key:text amount:uint
variant AnyPending Read Write Add#2 Take
enum Outcome#3 committed aborted
record Branch age:uint phase:Phase#3 since:instant step:uint worked:bool pending:list.AnyPending
  answer:map.text.text reads:set.text writes:map.text.text taken:set.text objection:text
  participants:set.node recovered:bool heuristic:optional.Outcome#3
variant AnyOperations Read Write Add#2 Take
enum Ballot none yes no readOnly
record Part boot:uint writes:bool vote:Ballot ready:bool acknowledged:bool
enum Reason none votedNo died lockTimeout silence restarted recovered
record Transaction request:request age:uint restarts:uint operations:list.AnyOperations step:uint
  done:uint phase:Phase#3 since:instant parts:map.node.Part values:map.text.text reason:Reason
record Rerun request:request age:uint restarts:uint operations:list.AnyOperations reason:Reason
enum Standing#3 unknown uncertain committable recovered
record Termination round:uint reports:map.node.Standing#3 preCommits:bool
record Session#2 sequence:uint transaction:uint outcome:optional.Outcome#3 reason:Reason
  values:map.text.text
record TwoPhaseCommit phase:Phase#3 transaction:uint votes:set.node voters:uint
  progress:list.Milestone inDoubt:bool waitingFor:set.node locks:list.Lock branches:map.uint.Branch
  transactions:map.uint.Transaction store:map.text.text reruns:map.uint.Rerun
  outcomes:map.uint.Outcome#3 damages:map.uint.Outcome#3 readOnly:set.uint below:map.node.uint
  terminations:map.uint.Termination sessions:map.node.Session#2 newest:uint numbers:uint boot:uint
  round:uint forgettable:uint repeats:Repeats limits:ConcurrencyLimits distant:set.node
record PreparedPart participants:set.node writes:map.text.text
record Pact outcome:optional.Outcome#3 participants:set.node request:request values:map.text.text
record Durable#6 boot:uint numbers:uint store:map.text.text prepared:map.uint.PreparedPart
  heuristics:map.uint.Outcome#3 outcomes:map.uint.Outcome#3 damages:map.uint.Outcome#3
  below:map.node.uint pacts:map.uint.Pact sessions:map.node.Session#2
record Work transaction:uint age:uint step:uint boot:uint oldest:uint operations:list.AnyOperations
record Worked transaction:uint step:uint boot:uint values:map.text.text
record WorkFailed transaction:uint reason:Reason
record Prepare#2 transaction:uint boot:uint participants:set.node oldest:uint
record VoteYes transaction:uint
record VoteNo transaction:uint why:text
record VoteReadOnly transaction:uint
record PreCommit transaction:uint
record PreCommitted transaction:uint
record Commit transaction:uint
record Abort transaction:uint
record Ack#2 transaction:uint damaged:bool
record AskDecision transaction:uint
record Uncertain transaction:uint
record AskState transaction:uint round:uint recovered:bool
record StateReport transaction:uint round:uint standing:Standing#3
variant AnyMessage#6 Work Worked WorkFailed Prepare#2 VoteYes VoteNo VoteReadOnly PreCommit
  PreCommitted Commit Abort Ack#2 AskDecision Uncertain AskState StateReport
record Transact operations:list.AnyOperations
record Transfer#2 from:text to:text amount:uint
record Heuristic transaction:uint outcome:Outcome#3
variant AnyRequest#6 Transact Transfer#2 Read Write Heuristic
record StartRecord boot:uint values:map.text.text
record NumbersRecord upTo:uint
record PrepareRecord transaction:uint participants:set.node writes:map.text.text
record CommitRecord transaction:uint
record AbortRecord transaction:uint
record HeuristicRecord transaction:uint outcome:Outcome#3
record ForgetRecord coordinator:node below:uint coordinators:uint
record CollectingRecord transaction:uint participants:set.node request:request values:map.text.text
record DecisionRecord transaction:uint outcome:Outcome#3 participants:set.node request:request
  values:map.text.text
record EndRecord transaction:uint
variant AnyWrite#6 StartRecord NumbersRecord PrepareRecord CommitRecord AbortRecord HeuristicRecord
  ForgetRecord CollectingRecord DecisionRecord EndRecord
enum Timer#6 work retry votes rerun idle lock inquiry reports
record two_phase_commit input:Input parameters:Parameters#6 state:TwoPhaseCommit disk:Durable#6
  message:AnyMessage#6 request:AnyRequest#6 write:AnyWrite#6 timer:Timer#6

enum Mode#2 orchestrated choreographed
enum Mistake#7 none noSagaLog forwardCompensation notIdempotent compensatesUnrun noTombstone
  compensatesAfterPivot answersBeforeDurable readsPastLocks
record Parameters#7 mode:Mode#2 script:text timeout:duration retries:uint backOff:duration
  mostBackOff:duration semanticLock:bool commutative:bool reread:bool versionFile:bool
  mistake:Mistake#7 countsOnce:bool logsSettles:bool release:text
enum Role#6 idle running compensating holding retrying parked
enum StepState ahead asked done refused undoing undone parked
record StepMark state:StepState step:text
enum SagaState running compensating parked completed compensated
record Run saga:uint type:text state:SagaState steps:list.StepMark at:uint request:request
  values:map.text.text reason:text byHand:bool settled:bool tries:uint failedTry:uint failures:uint
  unsettled:set.node
record Withdraw#2 saga:uint step:text type:text values:map.text.text below:uint post:uint
record Done#2 saga:uint step:text type:text values:map.text.text below:uint post:uint
enum Verdict declined failed busy
record Failed saga:uint step:text type:text verdict:Verdict reason:text tryNumber:uint below:uint
  post:uint
record Undone saga:uint step:text type:text ran:bool below:uint post:uint
record Confirm saga:uint below:uint post:uint
record Over saga:uint post:uint
variant AnyEvent Withdraw#2 Done#2 Failed Undone Confirm Over
record Post number:uint to:node event:AnyEvent tries:uint
record Attempt#2 saga:uint step:uint undo:bool type:text values:map.text.text tries:uint
  failures:uint from:node post:uint
enum EntryState done refused undone withdrawn parked
record Touch key:text version:uint value:int changed:bool seen:bool dirty:uint
record Entry#5 saga:uint step:uint state:EntryState type:text reason:text values:map.text.text
  touches:list.Touch tries:uint
record Mark#2 saga:uint step:uint overwrites:bool amount:int
record Record version:uint writer:uint pending:set.uint base:int file:list.Mark#2
record AcceptedRequest request:request saga:uint
record Saga role:Role#6 saga:uint progress:list.StepMark alarm:text waitingFor:set.node
  pending:set.text data:map.text.int runs:list.Run lostUpdates:uint dirtyReads:uint fuzzyReads:uint
  outbox:list.Post attempts:list.Attempt#2 entries:list.Entry#5 records:map.text.Record newest:uint
  focus:uint posts:uint transactions:uint below:list.uint accepted:list.AcceptedRequest
  repeats:Repeats
record Durable#7 newest:uint runs:list.Run data:map.text.int records:map.text.Record
  entries:list.Entry#5 outbox:list.Post posts:uint transactions:uint below:list.uint
record Execute#2 saga:uint step:text type:text tryNumber:uint values:map.text.text below:uint
record Compensate saga:uint step:text type:text tryNumber:uint values:map.text.text byHand:bool
  below:uint
record CompensationFailed saga:uint step:text reason:text tryNumber:uint
record Confirmed saga:uint
record Heard#2 saga:uint post:uint
variant AnyMessage#7 Execute#2 Compensate Withdraw#2 Done#2 Failed Undone CompensationFailed Confirm
  Confirmed Over Heard#2
record Start saga:text arguments:map.text.text
record Cancel#2 saga:uint
record Resume saga:uint
record Settle saga:uint
record Status saga:uint
variant AnyRequest#7 Start Get Cancel#2 Resume Settle Status
record SagaBegins run:Run
record StepLogged saga:uint step:uint state:StepState values:map.text.text
record SagaTurns saga:uint end:uint unsure:bool reason:text
record SagaParks saga:uint step:uint tries:uint reason:text
record SagaResumes saga:uint byHand:bool
record SagaEnds saga:uint state:SagaState reason:text
record SagaSettled saga:uint
enum Effect none action undo byHand
record Change#2 key:text value:int record:Record
record Commit#2 effect:Effect entry:Entry#5 changes:list.Change#2 posts:list.Post origin:uint
  origins:uint below:uint
record Settles saga:uint
record Posts added:list.Post heard:list.uint
variant AnyWrite#7 SagaBegins StepLogged SagaTurns SagaParks SagaResumes SagaEnds SagaSettled
  Commit#2 Settles Posts
enum Timer#7 answer backOff confirm retry resend
record saga input:Input parameters:Parameters#7 state:Saga disk:Durable#7 message:AnyMessage#7
  request:AnyRequest#7 write:AnyWrite#7 timer:Timer#7
)";

} // namespace lightcone::real::cluster
