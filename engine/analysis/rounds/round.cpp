#include "engine/analysis/rounds/round.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/marks.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <deque>
#include <map>
#include <mutex>
#include <tuple>

namespace lightcone::analysis::rounds {
namespace {

/// Reads the round marks of one trace, and the crashes and changes of role that end rounds.
class RoundIndex
{
public:
    explicit RoundIndex(const trace::Trace& trace)
        : m_trace(trace)
    {
    }

    std::vector<Round> between(EventId first, EventId last)
    {
        const std::lock_guard lock(m_mutex);
        readUpTo(last);
        std::vector<Round> found;
        for (std::size_t block = 0; block < m_blocks.size(); ++block) {
            if (m_blocks[block].openCount == 0 && m_blocks[block].lastEnd < first.value) {
                continue;
            }
            const auto end = std::min(m_records.size(), (block + 1) * blockSize);
            for (auto i = block * blockSize; i < end; ++i) {
                const auto& record = m_records[i];
                if (m_trace.marks()[record.mark].step > last.value) {
                    return found;
                }
                if (record.end == 0 || record.end >= first.value) {
                    found.push_back(roundOf(record, last));
                }
            }
        }
        return found;
    }

private:
    static constexpr std::size_t blockSize = 128;

    /// A compact form of a round. The remaining fields of Round come from the mark that began it.
    struct Record
    {
        std::uint32_t mark = 0;
        std::uint32_t end = 0;
        bool isWon = false;
        /// Each peer that replied, and the step that counted its reply.
        boost::container::small_vector<std::pair<NodeId, std::uint32_t>, 2> replies{};
    };

    /// Summarises consecutive records, so that a search can skip them.
    struct Block
    {
        std::uint32_t openCount = 0;
        std::uint32_t lastEnd = 0;
    };

    /// The indices of open records, by node, name and number.
    using OpenRounds = std::map<std::tuple<NodeId, std::uint8_t, std::uint64_t>, std::size_t>;

    /// Reads the marks and lane changes up to `last`. A step's marks are read before its lane
    /// change. So if a step wins a round and changes the node's role, the round counts as won, not
    /// abandoned.
    void readUpTo(EventId last)
    {
        const auto& marks = m_trace.marks();
        const auto& lanes = m_trace.lanes();
        const auto laneCount = lanes.size();
        const auto markCount = marks.size();
        const auto readLanesBefore = [&](std::uint64_t event) {
            for (; m_lanesRead < laneCount && lanes[m_lanesRead].event.value < event;
                 ++m_lanesRead) {
                handleLaneChange(lanes[m_lanesRead]);
            }
        };
        for (; m_marksRead < markCount && marks[m_marksRead].step <= last.value; ++m_marksRead) {
            const auto& mark = marks[m_marksRead];
            if (isAboutRound(mark.kind) && mark.step != 0) {
                readLanesBefore(mark.step);
                handleMark(mark);
            }
        }
        readLanesBefore(last.value + 1);
    }

    const node::RoundCard* cardOf(const trace::MarkLog::Entry& mark)
    {
        while (m_cards.size() <= mark.subjectName) {
            const auto& name = m_trace.marks().nameAt(static_cast<std::uint8_t>(m_cards.size()));
            const auto rows = roundCardsOf(m_trace.about());
            const auto row = std::ranges::find(rows, name, &node::RoundCard::name);
            m_cards.push_back(row != rows.end() ? *row : nullptr);
        }
        return m_cards[mark.subjectName];
    }

    void handleMark(const trace::MarkLog::Entry& mark)
    {
        using node::MarkKind;
        const auto* card = cardOf(mark);
        if (card == nullptr) {
            return;
        }
        const auto node = m_trace[EventId(mark.step)].node;
        const OpenRounds::key_type key{node, mark.subjectName, mark.subject};
        const bool coversLower = card->isCumulative && mark.kind != MarkKind::BeginsRound;
        const auto end = m_open.upper_bound(key);
        auto each = m_open.lower_bound({node, mark.subjectName, coversLower ? 0 : mark.subject});
        while (each != end) {
            if (mark.kind == MarkKind::CountsReply) {
                count(m_records[(each++)->second], mark, node);
            } else {
                each = close(each, mark.step, mark.kind == MarkKind::WinsRound);
            }
        }
        if (mark.kind == MarkKind::BeginsRound) {
            m_open.emplace(key, m_records.size());
            m_blocks.resize(m_records.size() / blockSize + 1);
            ++m_blocks.back().openCount;
            m_records.push_back({static_cast<std::uint32_t>(m_marksRead)});
        }
    }

    void count(Record& record, const trace::MarkLog::Entry& mark, NodeId node) const
    {
        // A node that joined after the round began is not one of its voters.
        const auto voters = m_trace.marks().peersOf(m_trace.marks()[record.mark]);
        for (const auto peer : m_trace.marks().peersOf(mark)) {
            if (peer != node && std::ranges::contains(voters, peer)
                && std::ranges::none_of(
                    record.replies, [peer](const auto& reply) { return reply.first == peer; })) {
                record.replies.emplace_back(peer, mark.step);
            }
        }
    }

    void handleLaneChange(const trace::LaneChange& change)
    {
        const bool hasNewRole = std::exchange(m_roles[change.node], change.role) != change.role;
        const auto event = static_cast<std::uint32_t>(change.event.value);
        for (auto each = m_open.lower_bound({change.node, 0, 0});
             each != m_open.end() && std::get<NodeId>(each->first) == change.node;) {
            const auto& mark = m_trace.marks()[m_records[each->second].mark];
            const bool ends = mark.step < event
                && (change.life == trace::Life::Crashed
                    || (hasNewRole && cardOf(mark)->endsWithRole));
            each = ends ? close(each, event, false) : std::next(each);
        }
    }

    OpenRounds::iterator close(OpenRounds::iterator open, std::uint32_t event, bool isWon)
    {
        m_records[open->second].end = event;
        m_records[open->second].isWon = isWon;
        auto& block = m_blocks[open->second / blockSize];
        --block.openCount;
        block.lastEnd = std::max(block.lastEnd, event);
        return m_open.erase(open);
    }

    Round roundOf(const Record& record, EventId last)
    {
        const auto& mark = m_trace.marks()[record.mark];
        Round round{.node = m_trace[EventId(mark.step)].node,
                    .begin = EventId(mark.step),
                    .card = cardOf(mark),
                    .number = mark.subject,
                    .voters = m_trace.marks().peersOf(mark),
                    .quorum = mark.needed};
        for (const auto& [peer, step] : record.replies) {
            if (step <= last.value) {
                round.replies.push_back({peer, EventId(step)});
            }
        }
        if (record.end != 0 && record.end <= last.value) {
            round.end = EventId(record.end);
            round.outcome = record.isWon ? RoundOutcome::Won : RoundOutcome::Abandoned;
        }
        return round;
    }

    const trace::Trace& m_trace;
    std::mutex m_mutex;
    std::uint64_t m_marksRead = 0;
    std::uint64_t m_lanesRead = 0;
    std::vector<const node::RoundCard*> m_cards; ///< indexed by a mark's `subjectName`
    std::deque<Record> m_records;
    std::vector<Block> m_blocks;
    OpenRounds m_open;
    std::map<NodeId, std::uint16_t> m_roles;
};

std::shared_ptr<void> makeRoundIndex(const trace::Trace& trace)
{
    return std::make_shared<RoundIndex>(trace);
}

} // namespace

std::size_t Round::countAt(EventId event) const
{
    const auto counted = std::ranges::upper_bound(replies, event, {}, &Reply::step);
    return static_cast<std::size_t>(counted - replies.begin() + std::ranges::count(voters, node));
}

std::vector<NodeId> Round::missingAt(EventId event) const
{
    auto missing = voters;
    std::erase_if(missing, [&](NodeId voter) {
        return voter == node || std::ranges::any_of(replies, [&](const Reply& reply) {
                   return reply.peer == voter && reply.step <= event;
               });
    });
    return missing;
}

std::vector<Round> markedRoundsBetween(const trace::Trace& trace, EventId first, EventId last)
{
    if (trace.about().card.pictures.rounds.empty()) {
        return {};
    }
    return std::static_pointer_cast<RoundIndex>(trace.sharedModel(makeRoundIndex))
        ->between(first, std::min(last, EventId(trace.size())));
}

std::vector<const node::RoundCard*> roundCardsOf(const trace::RunInfo& about)
{
    const trace::CardEvaluator parameters(about, &about.parameters);
    std::vector<const node::RoundCard*> rows;
    for (const auto& row : about.card.pictures.rounds) {
        if (parameters.holds(row.when)) {
            rows.push_back(&row);
        }
    }
    return rows;
}

} // namespace lightcone::analysis::rounds
