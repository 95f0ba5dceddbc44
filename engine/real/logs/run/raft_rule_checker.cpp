#include "engine/analysis/checkers/raft/raft_rule_checker.h"

#include "engine/real/logs/run/builder.h"
#include "engine/real/logs/run/shared_lanes.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <utility>

namespace lightcone::real::logs {

namespace {

using analysis::checkers::raft::Action;

/// The reason why each rule is not checked, indexed by analysis::checkers::raft::Rule. The texts
/// say "recognised", because the log may contain the evidence in an unknown wording.
constexpr std::array<std::string_view, analysis::checkers::raft::ruleCount> missingEvidence{
    "no leader with its term was recognised", "no vote with its term was recognised",
    "no node's own term was recognised twice", "for no vote are the ends of both logs known",
    "no node's commit index was recognised twice between two starts"};

std::optional<analysis::checkers::raft::Role> roleForRules(std::optional<RaftRole> role)
{
    switch (role.value_or(RaftRole::Unknown)) {
    case RaftRole::Follower:
    case RaftRole::Learner:
        return analysis::checkers::raft::Role::Follower;
    case RaftRole::PreCandidate:
        return analysis::checkers::raft::Role::PreCandidate;
    case RaftRole::Candidate:
        return analysis::checkers::raft::Role::Candidate;
    case RaftRole::Leader:
        return analysis::checkers::raft::Role::Leader;
    case RaftRole::Unknown:
        break;
    }
    return std::nullopt;
}

void fillFact(analysis::checkers::raft::NodeFact& fact, const RaftFacts& reported)
{
    fact.term = reported.term;
    fact.role = roleForRules(reported.role);
    fact.vote = reported.vote.value_or(NodeId());

    fact.log = {reported.lastTerm, reported.lastIndex};
    fact.commit = reported.commit;
    fact.peerLog = {reported.candidateTerm, reported.candidateIndex};
    fact.action = reported.action;
    fact.peer = reported.peer;
    fact.ballot = reported.ballot;
    fact.preVote = reported.preVote;

    if (reported.action != Action::None) {
        return;
    }
    if (reported.refused) {
        fact.action = Action::Refuse;
        fact.peer = reported.refused;
    } else if (reported.timedOut) {
        fact.action = Action::Campaign;
    } else if (fact.vote && reported.candidateTerm) {
        // Count a grant only if the line also describes the candidate's log. Other lines may repeat
        // an earlier vote.
        fact.action = Action::Grant;
        fact.peer = fact.vote;
    }
}

/// Feeds the facts of a run to the checker of Raft's rules, and adds the verdicts to the run.
class RaftRuleChecker
{
public:
    explicit RaftRuleChecker(RunBuilder& builder)
        : m_builder(builder)
        , m_checker({showsStarts(builder)},
                    [&builder](NodeId node) { return builder.nameOf(node); })
        , m_onlyCampaignsHaveTerms(
              std::ranges::all_of(builder.facts(), [](const RunBuilder::EventFacts& each) {
                  return !each.facts.term || (each.facts.termIsGuess && each.facts.timedOut);
              }))
    {
    }

    void listen()
    {
        for (const auto& [mark, reported] : m_builder.facts()) {
            const analysis::checkers::raft::NodeFact plain{.node = m_builder.eventInfo(mark).node,
                                                           .position = ++m_factCount};
            if (isClient(plain.node)) {
                continue;
            }
            for (const auto action :
                 {reported.seam, reported.restarted ? Action::Boot : Action::None}) {
                if (action != Action::None) {
                    auto fact = plain;
                    fact.action = action;
                    m_checker.add(fact);
                }
            }
            auto fact = plain;
            fillFact(fact, reported);
            if (m_onlyCampaignsHaveTerms) {
                carryTerm(fact);
            } else {
                weighTerm(fact, reported);
            }
            m_checker.add(fact);
        }
    }

    void addVerdicts()
    {
        auto verdicts = m_checker.verdicts();
        const auto& options = m_builder.raftOptions();
        for (std::size_t i = 0; i < (options.rules == RaftRuleSet::All ? verdicts.size() : 1);
             ++i) {
            auto verdict = withDoubts(
                verdicts.at(i),
                i == 0 && (options.mayBeSeveralClusters || areOfTwoTimes(verdicts.at(i))));
            const auto& card =
                analysis::checkers::raft::cardOf(static_cast<analysis::checkers::raft::Rule>(i));
            const auto rule = m_builder.addRule(
                {std::string(card.name), std::string(card.sentence), std::string(card.section)});
            if (verdict.earlier) {
                const auto place = m_builder.eventInfo(factsAt(verdict.earlier).event).location;
                verdict.text +=
                    fmt::format(" (against {}:{})", m_builder.fileOf(place), place.line);
            }
            auto mark = verdict.event ? factsAt(verdict.event).event : EventRef();
            if (i == 0 && options.onLeaders
                && (verdict.isVacuous()
                    || verdict.status() == analysis::checkers::VerdictStatus::Holds)) {
                verdict = *options.onLeaders;
                mark = EventRef(static_cast<std::uint32_t>(verdict.event.value));
            }
            if (verdict.isVacuous()) {
                verdict.text = missingEvidence.at(i);
            }
            if (auto why = whyLinesAreOfTwoNodes(verdicts.at(i)); !why.empty()) {
                verdict = analysis::checkers::Verdict::notChecked(std::move(why));
            }
            if (options.mayHaveOldNodes
                && verdict.status() > analysis::checkers::VerdictStatus::Holds) {
                verdict = analysis::checkers::Verdict::notChecked(
                    "nodes of the run before may still write, so it is not known whether "
                    + verdict.finding());
            }
            if (i > 0 && options.restartsNodes && !showsStarts(m_builder)
                && verdict.status() == analysis::checkers::VerdictStatus::Suspect) {
                verdict = analysis::checkers::Verdict::notChecked(
                    "this test restarts nodes, and no line shows when");
            }
            if (i == 0 && verdict.status() == analysis::checkers::VerdictStatus::Holds) {
                reportScope(verdict.examined());
            }
            m_builder.addVerdict(mark, rule, verdict);
        }
    }

private:
    struct Member
    {
        bool leads = false;
        bool hasOtherRoles = false;
        /// true if no line has stated the term of its current leadership yet
        bool lacksTerm = false;
        std::optional<std::uint64_t> term{};
        std::optional<RaftRole> role{};
    };

    void reportScope(std::uint64_t terms)
    {
        if (const auto lines = m_builder.raftOptions().unreadLines; lines > 0) {
            m_builder.report().remarks.push_back(
                fmt::format("'One leader a term' holds only for the {} whose leader was read. {} "
                            "not read in full, and could hide another leader.",
                            terms == 1 ? "one term" : fmt::format("{} terms", terms),
                            lines == 1 ? "One line was" : fmt::format("{} lines were", lines)));
        }
    }

    /// Returns true if any line reports a start. Otherwise, the program may not log its restarts at
    /// all.
    static bool showsStarts(const RunBuilder& builder)
    {
        return std::ranges::any_of(builder.facts(), [&](const RunBuilder::EventFacts& each) {
            return each.facts.restarted && !builder.eventInfo(each.event).text.empty();
        });
    }

    /// Gives a win the term that the node logged for its campaign. That term may be one too low,
    /// but the error is then the same for all nodes.
    void carryTerm(analysis::checkers::raft::NodeFact& fact)
    {
        auto& term = m_members[fact.node].term;
        const auto own = std::exchange(fact.term, std::nullopt);
        if (fact.role == analysis::checkers::raft::Role::Leader) {
            fact.term = std::exchange(term, std::nullopt);
        } else if (own || fact.role == analysis::checkers::raft::Role::Follower) {
            term = own;
        }
    }

    /// Drops an inferred term unless it is reliable. An inferred column may hold the term of a
    /// message, or the term before a change. So the term counts only in the first line of a
    /// leadership that has a term. If that line has no role, its term must equal the last term
    /// before the win. A term from a JSON key also counts in each line that changes the role, and a
    /// `term=` prefix counts in each line of a follower.
    void weighTerm(analysis::checkers::raft::NodeFact& fact, const RaftFacts& reported)
    {
        auto& member = m_members[fact.node];
        const bool changesRole =
            reported.role && std::exchange(member.role, reported.role) != reported.role;
        // A candidate's prefix may have the term before its campaign, but never an earlier one.
        const bool isOwnPrefix = reported.termIsPrefix
            && (reported.role == RaftRole::Follower || fact.term < member.term);
        const bool isGuess =
            reported.termIsGuess && !isOwnPrefix && !(reported.termIsKey && changesRole);
        const bool saysLeader = fact.role == analysis::checkers::raft::Role::Leader;
        if (fact.role) {
            member.lacksTerm =
                saysLeader && (member.lacksTerm || !member.leads || !member.hasOtherRoles);
            member.leads = saysLeader;
            member.hasOtherRoles = member.hasOtherRoles || !saysLeader;
        }
        if (!fact.term) {
            return;
        }
        const bool agrees = std::exchange(member.term, fact.term) == fact.term;
        const bool counts = std::exchange(member.lacksTerm, false) && (saysLeader || agrees);
        if (isGuess && counts) {
            fact.role = analysis::checkers::raft::Role::Leader;
        } else if (isGuess) {
            fact.term.reset();
        }
    }

    [[nodiscard]] const RunBuilder::EventFacts& factsAt(EventId place) const
    {
        return m_builder.facts()[place.value - 1];
    }

    /// Checks that the two lines of a finding about one node really come from the same node.
    /// Returns the reason why they may come from different nodes that share a lane, or an empty
    /// string.
    [[nodiscard]] std::string
    whyLinesAreOfTwoNodes(const analysis::checkers::Verdict& verdict) const
    {
        if (!verdict.event || !verdict.earlier) {
            return {};
        }
        const auto first = m_builder.eventInfo(factsAt(verdict.earlier).event);
        const auto second = m_builder.eventInfo(factsAt(verdict.event).event);
        return first.node == second.node && first.location.input != second.location.input
            ? whyFilesAreOfSeveralNodes(m_builder, first.node)
            : "";
    }

    /// Returns true if the verdict compares two nodes whose files are more than a minute apart. A
    /// folder may still hold a node's file from an earlier run.
    [[nodiscard]] bool areOfTwoTimes(const analysis::checkers::Verdict& verdict) const
    {
        if (!verdict.event || !verdict.earlier) {
            return false;
        }
        const auto endsOf = [this](EventId place) {
            return m_builder.endsOf(m_builder.eventInfo(factsAt(place).event).node);
        };
        const auto end = m_builder.eventInfo(endsOf(verdict.earlier).second);
        const auto begin = m_builder.eventInfo(endsOf(verdict.event).first);
        return end.location.input != begin.location.input
            && begin.at - end.at > std::chrono::minutes(1);
    }

    [[nodiscard]] analysis::checkers::Verdict withDoubts(const analysis::checkers::Verdict& verdict,
                                                         bool mayBeSeveral) const
    {
        const auto isGuess = [this](EventId place) {
            return place && (factsAt(place).facts.isGuess || factsAt(place).facts.termIsGuess);
        };
        const bool isInferred = isGuess(verdict.event) || isGuess(verdict.earlier);
        if (!verdict.isViolated() || (!isInferred && !mayBeSeveral)) {
            return verdict;
        }
        auto doubted = analysis::checkers::Verdict::suspectWithDoubt(
            verdict.text,
            isInferred ? "the mapping of these lines is inferred"
                       : "no line shows that they are of one cluster",
            verdict.event);
        doubted.earlier = verdict.earlier;
        return doubted;
    }

    RunBuilder& m_builder;
    analysis::checkers::raft::RaftRuleChecker m_checker;
    bool m_onlyCampaignsHaveTerms;
    /// NodeFact::position is the index in RunBuilder::facts() plus 1
    std::uint64_t m_factCount = 0;
    std::map<NodeId, Member> m_members;
};

} // namespace

void checkRaftRules(RunBuilder& builder)
{
    RaftRuleChecker checker(builder);
    checker.listen();
    checker.addVerdicts();
}

} // namespace lightcone::real::logs
