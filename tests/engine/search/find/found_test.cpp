// Runs that a search found in the correct protocols. Each showed a bug, or an invariant that asked
// too much.

#include "tests/engine/search/find/plans.h"

#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

void expectAllHold(const std::string& scenario)
{
    const auto plan = planOf(scenario);
    const auto trial = runUntilViolation(plan);
    EXPECT_EQ(trial.violation ? trial.violation->details : "", "");
    EXPECT_FALSE(trial.stuckLine);
    EXPECT_EQ(trial.reached, plan->lines.size());
}

TEST(Found, ALateQuestionAfterAnAbortGetsThePresumedAnswer)
{
    expectAllHold(R"(
cluster two_phase_commit variant=presumedCommit deadlocks=timeout seed=7 clients=3 participants=2
at 0s load rate=50/s keys=2 mix="transact:1 read:1"
at 300ms request write c 14
at 400ms request write c 13 from c3
at 500ms crash p1
at 1s request write b 12
at 1s rule delay 8ms AskDecision times 1
at 1.5s restart p1
at 1.57s crash tm1
at 1.57s crash p2
at 1.579s restart p2
at 1.58s restart tm1
at 1.6s stop
)");
}

TEST(Found, ABackupBehindTheSnapshotCausesNoStormOfMessages)
{
    expectAllHold(R"(
cluster replication lease=80ms suspectAfter=100ms window=2 snapshotThreshold=8 clients=8
  seed=5730040000
expect never event > 60000
at 0s load rate=2000/s keys=3
at 0s partition {n2} {n1 n3 monitor}
at 400ms crash n3
at 510ms restart n3
at 2s stop
)");
}

TEST(Found, AQuorumWriteBeginsWithAnAttemptThatTookOneStep)
{
    expectAllHold(R"(
cluster replication strategy=quorum n=1 r=1 w=1 versions=lastWriterWins giveUpAfter=100ms
  clientTimeout=30ms clients=3 latency=1ms loss=2% duplicate=10% reorder=5% reorderBy=200ms
  seed=10740040000
at 50ms isolate n2
at 100ms request get x from c2
at 200ms request putOver y 12 Clock{upTo {}, beyond {}} from c2
at 300ms request get x from c2
at 500ms request deleteOver x Clock{upTo {}, beyond {}} from c2
at 630ms request putOver x 4 Clock{upTo {}, beyond {}} from c2
at 650ms request deleteOver x Clock{upTo {}, beyond {}} from c3 to n1
at 700ms request get x
at 800ms stop
)");
}

TEST(Found, InvariantsRememberTheTransactionsOfASlowCoordinator)
{
    expectAllHold(R"(
cluster two_phase_commit coordinators=2 participants=1 readOnlyVotes=false restarts=0
  voteTimeout=20ms seed=10090009 clients=3
at 0s load rate=300/s keys=2 mix="transact:1 read:1"
at 35ms partition {tm2} {tm1 p1}
at 3.6s stop
)");
}

TEST(Found, ACoordinatorThatLostItsEndRecordFinishesTheTransaction)
{
    expectAllHold(R"(
cluster two_phase_commit variant=threePhase latency=1ms flush=1s logsAborts=false
run 10ms
request write c 1
until kind == send and msg is Worked within 100ms
crash p3
restart p3
until kind == reply and msg is Aborted within 200ms
request read c
until kind == send and msg is Worked within 100ms
crash tm1
restart tm1
expect tm1.transactions ~ 1
expect eventually not tm1.transactions ~ 1 within 1s
)");
}

TEST(Found, RoundsThatAFollowerMissedDoNotCountAsAnswered)
{
    expectAllHold(R"(
cluster raft nodes=2 grouped=true heartbeat=15ms
at 500ms isolate n1
at 500ms disk n1 slow=1s
at 500ms request removeServer n1
at 650ms heal
at 700ms stop
)");
}

TEST(Found, AProposerThatOnlyInquiredLearnsALaterValue)
{
    expectAllHold(R"(
cluster paxos mode=single nodes=3
request inquire to n1
run 100ms
isolate n1
request propose blue to n2
run 100ms
heal
expect eventually n1.chosenIndex == 1 within 1s
)");
}

TEST(Found, ALostProposalDoesNotCountAfterLaterVotes)
{
    expectAllHold(R"(
cluster paxos q1=1 learning=everyone electionTimeoutLow=60ms electionTimeoutHigh=170ms clients=3
  seed=2260030000 nodes=3 preVote=false
at 0s load rate=200/s keys=10 mix=put:1 duration=600ms
at 0s partition {n3} {n1 n2}
at 1s disk n3 slow=1s
at 2s crash n3
at 2s restart n3
at 2s heal
at 3s disk n3 ok
at 3.2s stop
)");
}

TEST(Found, AnAnswerToAnOutdatedRequestAcknowledgesNothing)
{
    expectAllHold(R"(
cluster two_phase_commit variant=presumedNothing coordinators=2 inquiry=40ms deadlocks=timeout
  lockTimeout=10ms restarts=0 clientTimeout=30ms clients=3 latency=1ms loss=2% duplicate=10%
  reorder=5% reorderBy=200ms sync=100us..5ms seed=2210030007
at 0s load rate=50/s keys=2 mix="transact:1 read:1"
at 0s load rate=100/s keys=6 mix="transact:2 transfer:1 read:1 write:1" duration=600ms
at 0s rule duplicate Worked from p2 to tm1 times 2
at 0s request read b from c2 to tm1
at 0s request read b from c2 to tm1
at 0s request read a to tm1
at 17ms crash tm1
at 20ms restart tm1
at 100ms cut p1 -> tm2
at 250ms request transact [Read{key b}, Write{key c, value 36}]
at 260ms crash tm1
at 260ms restart tm1
at 370ms crash tm1
at 500ms restart tm1
at 600ms stop
)");
}

TEST(Found, AWriteMayBeRepeatedAfterItsSplitShardWasLost)
{
    expectAllHold(R"(
cluster partitioning strategy=range nodes=2 spares=0 routers=1 retry=10ms lease=200ms bounds=y
  clientTimeout=30ms clients=3 latency=1ms loss=2% duplicate=10% reorder=20% reorderBy=600ms
  sync=100us..5ms seed=2290080000
at 0s load rate=300/s keys=2 mix="put:1 get:1 scan:1 project:1"
at 0s load rate=300/s keys=5 mix="put:4 get:2 cas:1 delete:1 scan:1" duration=600ms
at 20ms rule drop Gathered from s1 to r1 times 1
at 50ms crash s1
at 50ms restart s1
at 50ms request split 1 g
at 150ms request project y {name, price} to map
at 300ms request rebalance
at 300ms request scan a n {} to r1
at 500ms request lose s2
at 800ms stop
)");
}

TEST(Found, AMergeContinuesAfterTheLossOfANodeThatItWaitedFor)
{
    expectAllHold(R"(
cluster partitioning strategy=range lease=200ms bounds=y spares=0 nodes=2 routers=1
rule drop Release
request merge 1
request lose s2
expect eventually map.loads.s1.shards == 1 and s1.holdings.shards.2.standing == gone within 2s
)");
}

TEST(Found, ALateGrantToALostNodeVoidsNoData)
{
    expectAllHold(R"(
cluster partitioning strategy=rendezvous spares=0 slots=4 retry=10ms lease=200ms clients=3
  latency=1ms loss=2% duplicate=10% reorder=5% reorderBy=600ms seed=12
at 0s request lose s3
at 100ms disk s1 slow=1s
at 100ms request lose s1 from c2
at 1s request put y 21
at 1s crash s1
at 1s restart s1
at 2s request scan "" "" {}
at 2.1s stop
)");
}

TEST(Found, ALeaderMayAnswerAReadThatOnlyALearnerHasExecuted)
{
    expectAllHold(R"(
cluster paxos nodes=4 learning=everyone reads=lease proposers=n1 electionTimeoutLow=60ms
  preVote=false
  electionTimeoutHigh=170ms clientTimeout=30ms clients=3 latency=1ms loss=10% duplicate=2%
  reorder=5% reorderBy=600ms sync=100us..5ms seed=3820040005
at 0s load rate=200/s keys=10 mix="put:3 get:3 cas:1 delete:1" duration=100ms
at 0s cut n1 -> n2
at 141ms pause n3
at 200ms disk n4 slow=100ms
at 200ms request put x 13
at 200ms resume n3
at 250ms request put y 11 from c2
at 300ms crash n3
at 400ms restart n3
at 400ms partition {n4} {n1 n2 n3}
at 500ms request get x from c2
at 730ms request get x from c2
at 750ms request get x from c2
at 800ms stop
)");
}

TEST(Found, AnIdleClusterAddsAServerThatCaughtUpSlowly)
{
    expectAllHold(R"(
cluster raft nodes=3 spares=1
until count(role == leader) == 1 within 2s
run 100ms
request addServer n4
run 500ms
start n4
expect eventually n4.role == follower within 1s
)");
}

TEST(Found, AnIdleClusterAddsALearnerThatAnEarlierLeaderLeft)
{
    expectAllHold(R"(
cluster raft nodes=3 spares=1 clientTimeout=2s
until count(role == leader) == 1 within 2s
run 100ms
request addServer n4
run 100ms
crash (role == leader)
start n4
expect eventually n4.role == follower within 5s
)");
}

TEST(Found, ASoleVoterAnswersReadsThatWaitedForItsDisk)
{
    expectAllHold(R"(
cluster raft nodes=1 grouped=true
at 0s request get x
at 0s disk n1 slow=1s
at 1s disk n1 ok
at 2s expect size(n1.reads) == 0
)");
}

TEST(Found, AProposerThatHearsAVoteOfAHigherBallotLearnsTheValue)
{
    expectAllHold(R"(
cluster paxos mode=single nodes=4 learning=everyone latency=1ms clients=2
rule drop Accept from n1 as own
request propose 1 from c1 to n1
until n1.role == proposing within 50ms
partition {n1} {n2 n3 n4}
rule delay 100ms Accepted from n3 to n1 times 1
request propose 2 from c2 to n2
run 50ms
unrule own
rule drop Accept from n1 as later
heal
run 100ms
unrule later
expect eventually n1.chosenIndex == 1 within 300ms
)");
}

TEST(Found, ADeposedPrimaryRejoinsWhenItsLogDiffersRightAfterTheSnapshot)
{
    expectAllHold(R"(
cluster replication snapshotThreshold=3 nodes=2
at 1s request put x 1
at 1s request put x 2
at 1s request delete x
at 1.3s partition {n1} {n2 monitor}
at 1.3s request put x 3
at 2s heal
at 2s expect eventually n1.role == backup and n1.store.x == 3 within 1s
)");
}

TEST(Found, APrimaryThatHasSentAnEmptySnapshotSendsANewerOneLater)
{
    expectAllHold(R"(
cluster replication acknowledge=async lease=80ms snapshotThreshold=1
at 100ms partition {n1} {n2 n3 monitor}
at 100ms request cas x 13 13
at 150ms request delete y
at 400ms partition {n2} {n1 n3 monitor}
at 2s heal
at 2s expect eventually n2.applied == n3.applied and n3.applied > 0 within 1s
)");
}

TEST(Found, AWriteThatADeposedPrimaryAnswersLateIsLostNotStale)
{
    expectAllHold(R"(
cluster replication acknowledge=async reads=any maxStaleness=200ms seed=1668 clients=3
at 0s request cas x 12 12
at 0s request get x from c2 to n3
at 900ms isolate n1
at 1s request get x
at 1.1s request cas y 5 5
at 1.1s heal
at 1.2s isolate n1
at 1.23s request cas y 4 4
at 1.235s pause n1
at 1.5s resume n1
at 1.7s request get x from c2
at 1.8s stop
)");
}

TEST(Found, AnOldTailMayReadAfterTheHeadAnswersInALongerChain)
{
    expectAllHold(R"(
cluster replication strategy=chain nodes=4 lease=80ms suspectAfter=100ms window=1 clients=3
  latency=1ms..10ms loss=10% reorder=20% reorderBy=200ms sync=100us..5ms seed=50230040000
at 0s load rate=200/s keys=1 mix="put:3 get:3 cas:1 delete:1" duration=100ms
at 0s request put y 14 from c3
at 100ms request put y 13 from c2
at 500ms request delete y from c3 to n2
at 500ms request getAfter x Token{epoch 1, index 3} Token{epoch 4, index 2} from c3 to n2
at 500ms request getAfter x Token{epoch 3, index 1} Token{epoch 5, index 3} from c2
at 700ms partition {n1} {n2 n3 n4 monitor}
at 700ms request put x 8 from c3
at 810ms crash n3
at 825ms restart n3
at 840ms crash n3
at 856ms restart n3
at 864ms crash n3
at 880ms restart n3
at 1s heal
at 1s request deleteOver x Clock{upTo {}, beyond {}} from c3
at 2s request put y 3 from c3
at 3.6s stop
)");
}

TEST(Found, TwoLinksMayAnswerOneReadWithDifferentValues)
{
    expectAllHold(R"(
cluster replication strategy=chain reads=any window=2 maxBatch=1 snapshotThreshold=3
  clientTimeout=30ms latency=1ms..40ms duplicate=10% reorder=20% reorderBy=200ms
  seed=60800020001 clients=3
at 0s load rate=50/s keys=2 mix="put:1 get:1 getAfter:1"
at 500ms request deleteOver x Clock{upTo {}, beyond {}} from c3 to n1
at 550ms request put y 39 to n1
at 565ms request put x 38 from c2 to n1
at 1.4s stop
)");
}

TEST(Found, AWriteThatADeposedLeaderRedirectsMayStillBeCommitted)
{
    expectAllHold(R"(
cluster raft nodes=3 clients=3
at 0s request cas x 13 13
at 171ms partition {n3} {n1 n2}
at 340ms request put x 10 from c2 to n2
at 340ms partition {n2} {n1 n3}
at 600ms partition {n3} {n1 n2}
at 1.4s expect n2.store.x == 10
expect history linearizable
)");
}

TEST(Found, ASlowStartBeginsAgainOnAClockThatWasSetBack)
{
    expectAllHold(R"(
cluster load_balancer balancers=2 algorithm=leastConnections strategy=load seed=1199 clients=3
at 0s load rate=300/s keys=2 mix=fetch:1
at 0s partition {b4 a1 lb1 b2} {lb2 b1 b3}
at 1s heal
at 1s crash b2
at 1.2s clock lb1 skew=-400ms
at 1.3s crash b1
at 1.4s restart b1
at 1.5s stop
)");
}

TEST(Found, AStoreDiscardsAPieceThatArrivesAfterItsMoveWasCancelled)
{
    expectAllHold(R"(
cluster partitioning strategy=range nodes=2 routers=1 report=30ms lease=200ms mergeKeys=2 bounds=n
  clients=3 reorder=5% reorderBy=200ms seed=80110004
at 0s load rate=300/s keys=5 mix=put:1 duration=100ms
at 0s start s3
at 0s request drain s1
at 42ms partition {map s2} {r1 s1 s3}
at 2s heal
at 2s expect eventually all(size(holdings.incoming) == 0) within 30s
)");
}

} // namespace
} // namespace lightcone::search::find
