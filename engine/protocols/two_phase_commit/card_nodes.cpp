#include "engine/protocols/two_phase_commit/pictures.h"

namespace lightcone::protocols::two_phase_commit {
namespace {

std::vector<node::WordsCard> milestoneCards()
{
    using node::Voice;
    std::vector<node::WordsCard> cards{
        {"sendsWork", "", "sends work to {2}"},
        {"works", "", "{?message.operations.size!=1}does {message.operations.size} operations"},
        {"works", "", "writes {message.operations.0.key}={message.operations.0.value}"},
        {"works", "",
         "{?message.operations.0=Take}takes {message.operations.0.amount} from "
         "{message.operations.0.key}"},
        {"works", "", "adds {message.operations.0.amount} to {message.operations.0.key}"},
        {"works", "", "reads {message.operations.0.key}"},
        {"asksForVotes", "", "asks for votes"},
        {"votesYes", "", "T{1}: yes, in doubt"},
        {"votesYesUnsafely", "", "T{1}: yes, in doubt"},
        {"votesReadOnly", "", "T{1}: read-only"},
        {"votesNo", "", "T{1}: no", Voice::Refusal},
        {"asksInDoubt", "", "in doubt: asks {2}"},
        {"tellsDecision", "", "{?2}says commit", Voice::Consent},
        {"tellsDecision", "", "says abort", Voice::Refusal},
        {"acceptsLateDecision", "", "{?2}{?before.outcomes[1]=committed}already committed"},
        {"acceptsLateDecision", "", "{?!2}{?before.outcomes[1]=aborted}already aborted"},
        {"preCommits", "", "T{1}: pre-commit"},
        {"spreadsPreCommit", "", "T{1}: pre-commit"},
        {"becomesCommittable", "", "pre-committed"},
        {"asksForStates", "", "takes over T{1}"},
        {"abortsFailedWork", "", "T{message.transaction}: abort", Voice::Refusal},
        {"presumesAbort", "", "presumes abort", Voice::Refusal},
        {"presumesCommit", "", "presumes commit", Voice::Consent},
        {"recoversDecision", "", "{?2}log says commit", Voice::Consent},
        {"recoversDecision", "", "log says abort", Voice::Refusal},
        {"followsGuess", "", "{?2}forced commit"},
        {"followsGuess", "", "forced abort"},
        {"recordsDamage", "", "T{1}: damage", Voice::Refusal},
        {"forgetsWhenConfirmed", "", "forgets T{1}"},
    };
    for (const auto* rule :
         {"commits", "commitsUnlogged", "commitsInstead", "commitsReadOnly", "followsCommit"}) {
        cards.push_back({rule, "", "T{1}: commit", Voice::Consent});
    }
    for (const auto* rule : {"decidesWithAll", "adoptsDecision"}) {
        cards.push_back({rule, "", "{?2}T{1}: commit", Voice::Consent});
    }
    for (const auto* rule :
         {"abortsOnNo", "abortsOnSilence", "abortsUncertain", "abortsUndecided", "followsAbort",
          "abortsAlone", "abortsOrphan", "abortsWhenAsked", "abortsInDoubt", "dies", "endsLockWait",
          "decidesWithAll", "adoptsDecision"}) {
        cards.push_back({rule, "", "T{1}: abort", Voice::Refusal});
    }
    return cards;
}

std::vector<node::RoundCard> roundCards()
{
    const auto acknowledged = [](const char* name, const char* request, const char* title) {
        return node::RoundCard{.name = name,
                               .request = request,
                               .number = "transaction",
                               .title = title,
                               .tally = "{1} of {2} acknowledge",
                               .needs = "{node} has {1} of the {2} acknowledgements it needs",
                               .won = "{peers} acknowledge"};
    };
    return {
        {.name = "votes",
         .request = "Prepare",
         .number = "transaction",
         .title = "Prepare T{1}",
         .tally = "{1} of {2} votes",
         .needs = "{node} has {1} of the {2} votes it needs",
         .won = "{peers} agree"},
        acknowledged("preCommit", "PreCommit", "PreCommit T{1}"),
        acknowledged("commit", "Commit", "Commit T{1}"),
        acknowledged("abort", "Abort", "Abort T{1}"),
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    using node::Voice;
    pictures.roles = {{"", "member=coordinator", "coordinator"},
                      {"", "member=participant", "participant"}};
    pictures.fields.insert(pictures.fields.end(),
                           {{"transaction", "phase=idle", ""},
                            {"timer.votes", "", "votes"},
                            {"timer.lock", "", "lock"},
                            {"timer.inquiry", "inDoubt", "inquiry"}});
    pictures.facts = {
        {"", "phase=working", "reads and writes"},
        {"", "phase=blocked", "waits for a lock", Voice::Refusal},
        {"", "phase=collecting", "{votes.size} of {voters} votes"},
        {"", "phase=inDoubt", "in doubt", Voice::Refusal},
        {"", "phase=preCommitting", "all voted yes"},
        {"", "phase=preCommitted", "pre-committed"},
        {"", "phase=terminating", "takes over"},
        {"", "phase=recovering", "asks for the outcome", Voice::Refusal},
        {"", "phase=committing", "decided to commit", Voice::Consent},
        {"", "phase=aborting", "decided to abort", Voice::Refusal},
        {"", "damages", "wrong outcome", Voice::Refusal},
    };
    pictures.lines = {{"member=coordinator", "member=participant"}};
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.far.workTimeout", "", "2s"},
                            {"newRun.far.voteTimeout", "", "500ms"},
                            {"newRun.far.retry", "", "400ms"},
                            {"newRun.far.inquiry", "", "1s"},
                            {"newRun.far.lockTimeout", "", "1s"},
                            {"newRun.far.restartAfter", "", "200ms"}});
    pictures.milestones = milestoneCards();
    pictures.rounds = roundCards();
    pictures.examples = {{"transact", "", "transact [write a 1, write b 1]"},
                         {"transact", "", "transact [write a 2, write b 2]"},
                         {"read", "", "read a"}};
    // With a slower disk, a fault is likely to strike while a participant is in doubt.
    pictures.traffic = {
        {"", "Each transaction writes two of 300 keys. A disk write takes 5 ms.",
         R"(arrivals=even keys=300 mix="{transact [write a 1, write b 1]}:1" values=unique)", 30,
         "sync=5ms clientTimeout=1s clientPatience=2s"}};
    pictures.meters = {
        {"in progress", "member=coordinator", "waiting", {"work", "votes", "preCommit", "rerun"}},
        {"waited for", "member=participant", "awaited", {"work", "votes", "preCommit"}}};
    pictures.evidence = {
        {"AC1: one decision", "", {"Commit", "Abort", "transact", "transfer", "read", "write"}},
        {"AC2: no reversal", "", {"Commit", "Abort", "transact", "transfer", "read", "write"}},
        {"a decision is logged before it is told",
         "",
         {"Commit", "Abort", "transact", "transfer", "read", "write"}},
        {"nothing is forgotten too early",
         "",
         {"Commit", "Abort", "transact", "transfer", "read", "write"}},
        {"AC3: commit needs all votes", "", {"VoteYes", "VoteNo", "VoteReadOnly"}},
        {"AC4: abort needs a reason", "", {"Abort", "VoteNo", "WorkFailed"}},
        {"AC5: doubt asks", "", {"Prepare"}},
        {"a yes vote is durable", "", {"VoteYes"}},
        {"acknowledged commits survive", "", {"transact", "transfer", "write"}},
        {"no lock leaks", "", {"Work"}},
        {"conflict serializability", "", {"transact", "transfer", "read", "write"}},
        {"an abort is final", "", {"Abort", "VoteNo", "WorkFailed"}},
    };
}

} // namespace lightcone::protocols::two_phase_commit
