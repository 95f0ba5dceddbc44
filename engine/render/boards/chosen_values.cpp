#include "engine/render/boards/chosen_values.h"

#include "engine/analysis/requests/card_texts.h"
#include "engine/analysis/requests/disruptions.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <limits>

namespace lightcone::render {
namespace {

using analysis::rounds::Round;
using trace::Kind;

/// How many events are searched for the votes of one ballot. This keeps a frame cheap in a long
/// run. A fact beyond the limit is left out.
constexpr std::uint64_t maxBallotEvents = 4'000;

std::string_view ballotSetting(const node::BoardCard& card, std::string_view meaning)
{
    const auto found = std::ranges::find(card.fields, meaning, &node::FieldCard::meaning);
    return found != card.fields.end() ? found->path : std::string_view();
}

/// Returns the phase to which a kind of round belongs. Only phase 2 carries proposals.
std::optional<BallotQuorums::Phase> ballotPhaseOf(const node::BoardCard* board,
                                                  const node::RoundCard* round)
{
    if (board == nullptr || round == nullptr
        || !isBallotWord(round->request, ballotSetting(*board, "asks"))) {
        return std::nullopt;
    }
    return round->entries.empty() ? BallotQuorums::Phase::Promise : BallotQuorums::Phase::Accept;
}

bool writesVote(const node::BoardCard& card, const trace::Event& event)
{
    return event.kind == Kind::Write && event.payload
        && isBallotWord(event.payload->name(), ballotSetting(card, "accepts"));
}

/// Returns the proposals in a vote or a promise, by slot.
std::map<std::uint64_t, describe::Value>
proposalsIn(const trace::RunInfo& about, const node::BoardCard& card, const node::Payload& payload)
{
    auto value = payload.describe();
    const ValueFormatter scope(about, &value);
    const auto path = ballotSetting(card, "writeEntries");
    std::map<std::uint64_t, describe::Value> proposals;
    if (path.empty()) {
        proposals.emplace(1, std::move(value));
    } else {
        auto slot = numberIn(scope.find(ballotSetting(card, "writeIndex"))).value_or(1);
        for (const auto& entry : elementsOf(scope.find(path))) {
            proposals.emplace(slot++, entry);
        }
    }
    std::erase_if(proposals, [](const auto& each) { return entryEpoch(each.second) == 0; });
    return proposals;
}

BallotQuorums quorumsOfParameters(const trace::RunInfo& about, const node::BoardCard& card)
{
    const ValueFormatter scope(about, nullptr);
    const auto number = [&](std::string_view meaning) {
        return numberIn(scope.find(ballotSetting(card, meaning))).value_or(0);
    };
    const auto* given = scope.find(ballotSetting(card, "acceptors"));
    const bool isText =
        given != nullptr && given->exists() && given->kind() == describe::ShapeKind::Text;
    const auto names = analysis::requests::namesIn(isText ? given->asText() : std::string());
    BallotQuorums quorums;
    for (const auto& member : about.members) {
        if (names.empty() ? !member.spare : std::ranges::contains(names, member.name)) {
            quorums.acceptors.push_back(member.id);
        }
    }
    const std::uint64_t all = quorums.acceptors.size();
    const auto meeting = [all](std::uint64_t other) {
        return other == 0 || other > all ? all / 2 + 1 : all + 1 - other;
    };
    const auto first = number("promisesNeeded");
    const auto second = number("acceptancesNeeded");
    const auto columns = std::min(number("gridColumns"), all);
    quorums.columns = columns;
    quorums.promises = columns != 0 ? columns : first != 0 ? first : meeting(second);
    quorums.acceptances = columns != 0 ? all / columns : second != 0 ? second : meeting(first);
    return quorums;
}

/// Returns the write of the vote that the node holds at the event `at`. The result is none if the
/// node holds no vote, and nullopt if that is unknown.
std::optional<EventId> heldVoteOf(const trace::Trace& trace, const node::BoardCard& card,
                                  NodeId node, EventId at)
{
    auto kept = at; // a crash has lost the later writes
    for (auto id = at; id && id.value + maxBallotEvents > at.value; --id.value) {
        const auto& event = trace[id];
        if (event.node != node) {
            continue;
        }
        if (event.kind == Kind::Start) {
            return EventId{};
        }
        if (event.kind == Kind::Disk || event.kind == Kind::Gap) {
            break;
        }
        if (event.kind == Kind::Crash) {
            kept = {};
        } else if (event.kind == Kind::Sync) {
            kept = std::max(kept, event.cause);
        } else if (id <= kept && writesVote(card, event)) {
            return id;
        }
    }
    return std::nullopt;
}

/// Returns true if the step that writes a vote reports the vote to a node other than `proposer`.
bool informsLearners(const trace::Trace& trace, EventId write, NodeId proposer, EventId last)
{
    bool informs = false;
    trace::forEach(trace, write, last, [&](EventId, const trace::Event& event) {
        informs = informs
            || (event.kind == Kind::Send && event.cause == trace[write].cause
                && event.peer != proposer);
    });
    return informs;
}

} // namespace

const node::BoardCard* ballotsCardOf(const trace::RunInfo& about)
{
    const auto& boards = about.card.pictures.boards;
    const auto found = std::ranges::find_if(boards, [&](const node::BoardCard& card) {
        return card.kind == "ballots" && ValueFormatter(about, &about.parameters).holds(card.when);
    });
    return found != boards.end() ? &*found : nullptr;
}

bool hasSlots(const trace::RunInfo& about)
{
    const auto* card = ballotsCardOf(about);
    return card != nullptr && !ballotSetting(*card, "slots").empty();
}

bool isBallotWord(std::string_view name, std::string_view choices)
{
    while (!choices.empty()) {
        if (trace::takeUpTo(choices, "|") == name) {
            return true;
        }
    }
    return false;
}

bool BallotQuorums::isAcceptor(NodeId node) const
{
    return std::ranges::contains(acceptors, node);
}

std::set<NodeId> BallotQuorums::among(const std::set<NodeId>& nodes, Phase phase) const
{
    const bool isPromise = phase == Phase::Promise;
    std::map<std::uint64_t, std::set<NodeId>> lines;
    for (std::size_t i = 0; i < acceptors.size(); ++i) {
        if (nodes.contains(acceptors[i])) {
            lines[columns == 0 ? 0 : isPromise ? i / columns : i % columns].insert(acceptors[i]);
        }
    }
    for (const auto& [number, line] : lines) {
        if (line.size() >= (isPromise ? promises : acceptances)) {
            return line;
        }
    }
    return {};
}

BallotQuorums ballotQuorumsOf(const trace::RunInfo& about, const node::BoardCard& card,
                              const trace::Trace* trace, EventId last)
{
    // The parameters use the nodes' own names, and `about` may have those of a lesson.
    auto quorums = quorumsOfParameters(trace != nullptr ? trace->about() : about, card);
    if (trace == nullptr) {
        return quorums;
    }
    for (const auto* kind : analysis::rounds::roundCardsOf(trace->about())) {
        const auto phase = ballotPhaseOf(&card, kind);
        const auto round =
            phase ? analysis::rounds::firstRoundOf(*trace, *kind, last) : std::nullopt;
        if (round && round->quorum != 0) {
            quorums.acceptors = round->voters;
            (phase == BallotQuorums::Phase::Promise ? quorums.promises : quorums.acceptances) =
                round->quorum;
        }
    }
    return quorums;
}

std::vector<ChosenFact> ChosenReader::read(const trace::Trace& trace, EventId id)
{
    std::vector<ChosenFact> facts;
    if (m_card == nullptr) {
        return facts;
    }
    const auto& event = trace[id];
    if (writesVote(*m_card, event)) {
        m_unsynced[event.node].push_back(id);
    } else if (event.kind == Kind::Crash) {
        m_unsynced.erase(event.node);
    } else if (event.kind == Kind::Sync) {
        auto& writes = m_unsynced[event.node];
        const auto end = std::ranges::upper_bound(writes, event.cause ? event.cause : id);
        std::for_each(writes.begin(), end, [&](EventId write) { count(trace, write, id, facts); });
        writes.erase(writes.begin(), end);
    }
    return facts;
}

void ChosenReader::count(const trace::Trace& trace, EventId write, EventId sync,
                         std::vector<ChosenFact>& facts)
{
    const auto& about = trace.about();
    if (!m_quorums) {
        m_quorums = ballotQuorumsOf(about, *m_card, &trace, sync);
    }
    const auto names = about.names();
    for (auto& [slot, entry] : proposalsIn(about, *m_card, *trace[write].payload)) {
        const auto value = entryText(entry, names);
        if (m_chosen.contains({slot, value})) {
            continue;
        }
        const auto ballot = entryEpoch(entry);
        auto& voters = m_votes[{slot, value, ballot}];
        voters.insert(trace[write].node);
        const auto quorum = m_quorums->among(voters, BallotQuorums::Phase::Accept);
        if (!quorum.empty()) {
            facts.push_back({sync, trace[write].cause, slot, ballot, std::move(entry),
                             std::vector(quorum.begin(), quorum.end())});
            m_chosen.emplace(slot, value);
            m_votes.erase(
                m_votes.lower_bound({slot, value, 0}),
                m_votes.upper_bound({slot, value, std::numeric_limits<std::uint64_t>::max()}));
        }
    }
}

std::vector<ChosenFact> chosenBetween(const trace::Trace& trace, EventId first, EventId last)
{
    std::vector<ChosenFact> facts;
    last = std::min(last, EventId(trace.size()));
    if (ballotsCardOf(trace.about()) == nullptr || first > last) {
        return facts;
    }
    bool hasSync = false;
    first = std::max(first, EventId(1));
    trace::forEach(trace, first, last, [&](EventId, const trace::Event& event) {
        hasSync = hasSync || event.kind == Kind::Sync;
    });
    ChosenReader reader(trace.about());
    for (EventId id(first.value - std::min(first.value - 1, maxBallotEvents));
         hasSync && id <= last; ++id.value) {
        for (auto& fact : reader.read(trace, id)) {
            if (id >= first) {
                facts.push_back(std::move(fact));
            }
        }
    }
    return facts;
}

UnseenChoice choiceInLostRound(const trace::Trace& trace, const Round& round, EventId last)
{
    const auto* card = ballotsCardOf(trace.about());
    if (ballotPhaseOf(card, round.card) != BallotQuorums::Phase::Accept) {
        return UnseenChoice::None;
    }
    last = std::min(last, EventId(round.begin.value + maxBallotEvents));
    const auto& lanes = trace.lanes();
    std::uint64_t ballot = 0;
    for (auto i = lanes.firstIndexAfter(round.begin); i > 0 && ballot == 0; --i) {
        ballot = lanes[i - 1].node == round.node ? lanes[i - 1].epoch : 0;
    }
    // Only the votes for this node's proposals matter. Skipping the others saves decoding them.
    const auto isOtherVote = [&](const trace::Event& event) {
        return event.kind == Kind::Write && event.node != round.node
            && (!event.cause || trace[event.cause].peer != round.node);
    };
    ChosenReader reader(trace.about());
    bool othersMayKnow = round.end > last;
    for (auto id = round.begin; id <= last; ++id.value) {
        if (isOtherVote(trace[id])) {
            continue;
        }
        if (!othersMayKnow && trace[id].node != round.node && writesVote(*card, trace[id])) {
            othersMayKnow = informsLearners(trace, id, round.node, last);
        }
        for (const auto& fact : reader.read(trace, id)) {
            if (fact.slot == round.number && fact.ballot == ballot) {
                const auto isWonRival = [&](const Round& other) {
                    return other.card == round.card && other.number == round.number
                        && other.outcome == analysis::rounds::RoundOutcome::Won;
                };
                othersMayKnow = othersMayKnow
                    || std::ranges::any_of(analysis::rounds::markedRoundsBetween(
                                               trace, round.begin, std::max(id, round.end)),
                                           isWonRival);
                return othersMayKnow ? UnseenChoice::UnknownToOwner : UnseenChoice::UnknownToAll;
            }
        }
    }
    return UnseenChoice::None;
}

std::optional<ReportedProposal> reportedProposalOf(const trace::Trace& trace, const Round& round)
{
    const auto& about = trace.about();
    const auto* card = ballotsCardOf(about);
    if (ballotPhaseOf(card, round.card) != BallotQuorums::Phase::Promise || hasSlots(about)) {
        return std::nullopt;
    }
    std::optional<ReportedProposal> highest;
    for (const auto& reply : round.replies) {
        const auto source = reply.peer == round.node
            ? heldVoteOf(trace, *card, round.node, round.begin)
            : analysis::requests::sendOf(trace, reply.step);
        if (!source) {
            return std::nullopt;
        }
        if (!*source || !trace[*source].payload || reply.discountedAt) {
            continue;
        }
        for (auto& [slot, entry] : proposalsIn(about, *card, *trace[*source].payload)) {
            if (!highest || entryEpoch(entry) > entryEpoch(highest->entry)) {
                highest = ReportedProposal{reply.peer, std::move(entry)};
            }
        }
    }
    return highest;
}

} // namespace lightcone::render
