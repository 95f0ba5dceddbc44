#include "engine/analysis/checkers/raft/raft_rule_checker.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::analysis::checkers::raft {
namespace {

constexpr std::array<RuleCard, ruleCount> ruleCards{{
    {"One leader a term", "No two nodes are leader in the same term.", "Raft §5.2, figure 3",
     "the input records no leader of any term"},
    {"One vote a term", "A node votes for at most one candidate in each term.", "Raft §5.2",
     "the input records no votes"},
    {"No term falls", "A node's term never decreases.", "Raft §5.1, figure 2",
     "the input records no node's own term twice"},
    {"No vote for an older log",
     "A node refuses a candidate whose log ends in an earlier term than its own, or in the same "
     "term at a lower index.",
     "Raft §5.4.1", "for no vote are the ends of both logs known"},
    {"No commit index falls", "A node's commit index never decreases, except across a restart.",
     "Raft §5.3, figure 2", "no node states its commit index twice between two starts"},
}};

/// A few records are enough to find a contradiction. Without a limit, malicious input could cause
/// quadratic run time.
constexpr std::size_t maxElectionRecords = 8;
constexpr std::size_t maxLostTerms = 64;

constexpr std::string_view termIsGuessed = "the term is only inferred";

/// Records a violation of a rule. The tally keeps the most severe finding, and among equally severe
/// findings the earliest. A non-empty `doubt` gives a possible harmless explanation, and makes the
/// finding only suspect.
void accuse(RuleTally& tally, NodeId node, std::uint64_t place, std::uint64_t earlier,
            const std::string& how, std::string_view doubt)
{
    const auto status = doubt.empty() ? VerdictStatus::Violated : VerdictStatus::Suspect;
    auto& verdict = tally.worst;
    if (status < verdict.status() || (status == verdict.status() && place >= verdict.event.value)) {
        return;
    }
    verdict = doubt.empty() ? Verdict::violated(how, EventId(place))
                            : Verdict::suspectWithDoubt(how, doubt, EventId(place));
    verdict.earlier = EventId(earlier);
    verdict.nodes = {node};
}

/// Returns whether `log` is less up to date than `other`, or nullopt if too little is known.
std::optional<bool> isOlder(const LogEnd& log, const LogEnd& other)
{
    if (!log.term || !other.term) {
        return std::nullopt;
    }
    if (*log.term != *other.term) {
        return *log.term < *other.term;
    }
    return log.index && other.index ? std::optional(*log.index < *other.index) : std::nullopt;
}

std::string endText(const LogEnd& log)
{
    return log.index ? fmt::format("index {} of term {}", *log.index, log.term.value_or(0))
                     : fmt::format("term {}", log.term.value_or(0));
}

template <class Verdicts>
RuleTally& verdictOn(Verdicts& verdicts, Rule rule)
{
    return verdicts.at(static_cast<std::size_t>(rule));
}

/// Calls `visit` for each pair of election records, with the earlier record as the first argument.
template <class Claims, class Visit>
void eachTwoClaims(const Claims& claims, Visit visit)
{
    for (std::size_t one = 0; one < claims.size(); ++one) {
        for (auto other = one + 1; other < claims.size(); ++other) {
            const bool inOrder = claims[one].position <= claims[other].position;
            visit(claims[inOrder ? one : other], claims[inOrder ? other : one]);
        }
    }
}

} // namespace

const RuleCard& cardOf(Rule rule)
{
    return ruleCards.at(static_cast<std::size_t>(rule));
}

RaftRuleChecker::RaftRuleChecker(FactSource witness, NameOf nameOf)
    : m_source(witness)
    , m_nameOf(std::move(nameOf))
{
}

void RaftRuleChecker::add(const NodeFact& fact)
{
    auto& member = m_members[fact.node];
    if (fact.action == Action::Boot || fact.action == Action::Gap
        || fact.action == Action::Overlap) {
        ++member.life;
        member.role.reset();
        member.termIsFresh = false;
        member.log = {};
        if (fact.action != Action::Gap) {
            member.commit.reset();
        }
        if (fact.action == Action::Overlap) {
            member.term.reset();
            member.sentTerm.reset();
        }
    }
    const auto termBefore = member.term ? std::optional(member.term->value) : std::nullopt;
    addTerm(fact, member);
    addRole(fact, member, termBefore);
    addCommit(fact, member);
    addVotes(fact, member);
    if (fact.log.term || fact.log.index) {
        member.log = fact.log;
    }
}

std::string_view RaftRuleChecker::restartBetween(std::uint32_t life, std::uint32_t later) const
{
    if (life != later) {
        return "it may have restarted in between, before its disk had the first";
    }
    return m_source.seesStarts ? "" : "a restart in between would not show here";
}

void RaftRuleChecker::addTerm(const NodeFact& fact, MemberState& member)
{
    if (!fact.term) {
        return;
    }
    auto& verdict = verdictOn(m_verdicts, Rule::TermNeverFalls);
    const auto fell = [&](const ReportedValue& before, std::string_view doubt) {
        accuse(verdict, fact.node, fact.position, before.position,
               fmt::format("the term of {} fell from {} to {}", m_nameOf(fact.node), before.value,
                           *fact.term),
               doubt);
    };
    verdict.evidence += member.term ? 1U : 0U;
    if (member.sentTerm && *fact.term < member.sentTerm->value) {
        fell(*member.sentTerm, "");
    } else if (member.term && *fact.term < member.term->value) {
        const auto doubt = restartBetween(member.term->life, member.life);
        fell(*member.term, doubt);
        if (!doubt.empty() && member.lostTerms.size() < maxLostTerms) {
            member.lostTerms.emplace_back(*fact.term, member.term->value);
        } else if (!doubt.empty()) {
            auto& [above, upTo] = member.lostTerms.back();
            above = std::min(above, *fact.term);
            upTo = std::max(upTo, member.term->value);
        }
    }
    member.term = ReportedValue{*fact.term, fact.position, member.life};
    if (fact.sent) {
        member.sentTerm = member.term;
    }
}

void RaftRuleChecker::addRole(const NodeFact& fact, MemberState& member,
                              std::optional<std::uint64_t> termBefore)
{
    const auto roleBefore = member.role;
    if (fact.role) {
        member.role = fact.role;
        member.showsOtherRoles = member.showsOtherRoles || fact.role != Role::Leader;
        member.termIsFresh = member.termIsFresh && fact.role == Role::Leader;
    }
    if (fact.term) {
        member.termIsFresh = member.role == Role::Candidate || fact.role == Role::Leader;
    }
    if (fact.role != Role::Leader || !member.termIsFresh || !member.term) {
        return;
    }
    // A leader that steps down may print its new term beside its old role.
    const bool deposed = roleBefore == Role::Leader && member.showsOtherRoles && !fact.sent;
    auto& claims = m_leaders[member.term->value];
    const ElectionRecord record{.node = fact.node,
                                .position = fact.position,
                                .isCertain = fact.term && !(deposed && termBefore != fact.term)};
    const bool known = std::ranges::any_of(claims, [&](const ElectionRecord& other) {
        return other.node == record.node && (other.isCertain || !record.isCertain || deposed);
    });
    if (!known && claims.size() < maxElectionRecords) {
        claims.push_back(record);
    }
}

void RaftRuleChecker::addCommit(const NodeFact& fact, MemberState& member)
{
    if (!fact.commit) {
        return;
    }
    auto& verdict = verdictOn(m_verdicts, Rule::CommitNeverFalls);
    if (member.commit) {
        ++verdict.evidence;
        if (*fact.commit < member.commit->value) {
            const bool ran = member.commit->life == member.life && m_source.seesStarts;
            accuse(verdict, fact.node, fact.position, member.commit->position,
                   fmt::format("the commit index of {} fell from {} to {}", m_nameOf(fact.node),
                               member.commit->value, *fact.commit),
                   ran ? "" : "a restart in between would not show here");
        }
    }
    member.commit = ReportedValue{*fact.commit, fact.position, member.life};
}

/// Records a vote. Returns whether the record is new and the voter has not itself reported this
/// vote before.
bool RaftRuleChecker::addVote(std::uint64_t term, const ElectionRecord& record)
{
    auto& claims = m_votes[{record.node, term}];
    bool first = true;
    bool known = false;
    for (const auto& other : claims) {
        if (other.choice == record.choice) {
            first = first && !other.life;
            known = known
                || (other.life == record.life && other.isCertain >= record.isCertain
                    && other.sent >= record.sent);
        }
    }
    // Repeated reports of one vote have a lower limit, so that a vote for another candidate still
    // fits.
    if (!known && claims.size() < (first ? 2 * maxElectionRecords : maxElectionRecords)) {
        claims.push_back(record);
    }
    return first && !known;
}

void RaftRuleChecker::addVotes(const NodeFact& fact, MemberState& member)
{
    const bool carries = member.term && member.term->life == member.life;
    const auto ownTerm = carries ? std::optional(member.term->value) : std::nullopt;
    const auto ballot = fact.ballot ? fact.ballot : ownTerm;
    const bool binds = !fact.preVote && ballot.has_value();
    const bool firm = fact.ballot || fact.term;
    const auto cast = [&](std::uint64_t term, NodeId choice, bool certain, bool now) {
        // If the term is only inferred, ignore a second vote since the node last logged its term.
        // The term may have advanced in between, so the two votes prove nothing.
        const auto earlier = certain ? m_votes.end() : m_votes.find({fact.node, term});
        if (earlier != m_votes.end()
            && std::ranges::any_of(earlier->second, [&](const ElectionRecord& each) {
                   return each.life && each.position >= member.term->position;
               })) {
            return;
        }
        const ElectionRecord record{fact.node,   choice,  fact.position,
                                    member.life, certain, fact.sent};
        if (addVote(term, record) && choice != fact.node) {
            // The comparison of the logs is certain only if this line both casts the vote and
            // states the voter's log. Otherwise the log may have changed in between.
            const bool stated = fact.log.term.has_value();
            m_comparisons.push_back(
                {record, term, stated ? fact.log : member.log, now ? fact.peerLog : LogEnd{}});
            m_comparisons.back().vote.isCertain = certain && now && stated;
        }
    };
    if (binds && fact.action == Action::Grant && fact.peer) {
        cast(*ballot, fact.peer, firm, true);
    }
    if (fact.vote && ownTerm) {
        cast(*ownTerm, fact.vote, fact.term.has_value(), false);
    }
    if (binds && fact.action == Action::ReceiveGrant && fact.peer == fact.node) {
        cast(*ballot, fact.node, firm, false);
    } else if (binds && fact.action == Action::ReceiveGrant && fact.peer) {
        addVote(*ballot, {fact.peer, fact.node, fact.position, std::nullopt, firm, true});
    }
    const bool asks = fact.action == Action::RequestVote || fact.role == Role::Candidate;
    if (binds && firm && asks && fact.log.term) {
        const auto [request, isNew] = m_requests.try_emplace({fact.node, *ballot}, fact.log);
        if (!isNew && isOlder(request->second, fact.log).value_or(false)) {
            request->second = fact.log;
        }
    }
}

bool RaftRuleChecker::lostTerm(NodeId node, std::uint64_t term) const
{
    const auto member = m_members.find(node);
    return member != m_members.end()
        && std::ranges::any_of(member->second.lostTerms, [term](const auto& lost) {
               return lost.first < term && term <= lost.second;
           });
}

void RaftRuleChecker::checkLeaders(RuleTallies& verdicts) const
{
    auto& verdict = verdictOn(verdicts, Rule::OneLeader);
    verdict.evidence = m_leaders.size();
    for (const auto& led : m_leaders) {
        eachTwoClaims(led.second, [&](const ElectionRecord& first, const ElectionRecord& second) {
            if (first.node == second.node) {
                return;
            }
            std::string_view doubt = first.isCertain && second.isCertain ? "" : termIsGuessed;
            if (lostTerm(first.node, led.first) || lostTerm(second.node, led.first)) {
                doubt = "one of them started again below that term, as in a new cluster";
            }
            accuse(verdict, second.node, second.position, first.position,
                   fmt::format("{} leads in term {}, and so does {}", m_nameOf(second.node),
                               led.first, m_nameOf(first.node)),
                   doubt);
        });
    }
}

void RaftRuleChecker::checkVotes(RuleTallies& verdicts) const
{
    auto& verdict = verdictOn(verdicts, Rule::OneVote);
    verdict.evidence = m_votes.size();
    for (const auto& voted : m_votes) {
        const auto term = voted.first.second;
        eachTwoClaims(voted.second, [&](const ElectionRecord& first, const ElectionRecord& second) {
            if (first.choice == second.choice) {
                return;
            }
            std::string_view doubt;
            if (!first.isCertain || !second.isCertain) {
                doubt = termIsGuessed;
            } else if (first.sent && second.sent) {
                doubt = lostTerm(first.node, term)
                    ? "it started again below that term, as in a new cluster"
                    : "";
            } else if (first.life && second.life) {
                doubt = restartBetween(*first.life, *second.life);
            } else {
                doubt = "one of the votes may never have reached its disk";
            }
            accuse(verdict, second.node, second.position, first.position,
                   fmt::format("{} voted for {} in term {}, after it had voted for {}",
                               m_nameOf(second.node), m_nameOf(second.choice), term,
                               m_nameOf(first.choice)),
                   doubt);
        });
    }
}

void RaftRuleChecker::checkLogs(RuleTallies& verdicts) const
{
    auto& verdict = verdictOn(verdicts, Rule::NoOlderLog);
    for (const auto& [vote, term, own, stated] : m_comparisons) {
        const auto request = m_requests.find({vote.choice, term});
        const auto candidate =
            stated.term || request == m_requests.end() ? stated : request->second;
        const auto older = isOlder(candidate, own);
        // If the voter's log already has an entry of the election's term, it was observed after the
        // vote, so it cannot be compared.
        if (!older || (!vote.isCertain && own.term >= term)) {
            continue;
        }
        ++verdict.evidence;
        if (*older) {
            const bool certain = vote.isCertain && (stated.term || !lostTerm(vote.choice, term));
            accuse(verdict, vote.node, vote.position, 0,
                   fmt::format("{} voted for {} in term {}, whose log ends at {}, while its own "
                               "ends at {}",
                               m_nameOf(vote.node), m_nameOf(vote.choice), term, endText(candidate),
                               endText(own)),
                   certain ? "" : "the logs may have been others at the moment of the vote");
        }
    }
}

std::array<Verdict, ruleCount> RaftRuleChecker::verdicts() const
{
    auto verdicts = m_verdicts;
    checkLeaders(verdicts);
    checkVotes(verdicts);
    checkLogs(verdicts);
    std::array<Verdict, ruleCount> all;
    for (std::size_t rule = 0; rule < ruleCount; ++rule) {
        const auto& card = ruleCards.at(rule);
        auto& [evidence, worst] = verdicts.at(rule);
        all.at(rule) = (worst.isVacuous() ? Verdict::holds(evidence, std::string(card.needs))
                                          : std::move(worst))
                           .forRule(card.name);
    }
    return all;
}

} // namespace lightcone::analysis::checkers::raft
