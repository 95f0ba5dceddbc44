#include "engine/real/logs/live/retained_lines.h"

#include "engine/explain/episodes/stored/stored_episode.h"
#include "engine/real/logs/input/lines.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// Returns the events that determine the run's roles, episodes and verdicts, and its state at
/// `last`. The lines of these events should be retained.
std::set<EventId> keyEventsOf(const FollowedRun& run, EventId last)
{
    using trace::Kind;
    const auto& trace = *run.trace;
    std::set<EventId> keys;
    for (std::uint64_t i = 0; i < trace.lanes().size(); ++i) {
        keys.insert(trace.lanes()[i].event);
    }
    forEach(trace, EventId(1), run.last(), [&](EventId id, const trace::Event& event) {
        if (event.kind != Kind::Note && event.kind != Kind::Send && event.kind != Kind::Deliver) {
            keys.insert(id);
        }
        if (const auto reported = event.kind == Kind::Say
                ? explain::episodes::storedEpisodeOf(trace, id)
                : std::nullopt) {
            keys.insert(reported->evidence.begin(), reported->evidence.end());
        }
    });
    for (const auto& check : run.checks) {
        keys.insert(check.recorded);
    }
    std::map<std::pair<NodeId, std::size_t>, std::pair<describe::Value, EventId>> fields;
    run.forEachChange(EventId(1), last, [&](EventId id, NodeId node, BytesView bytes) {
        const auto state = describe::decodeValue(trace.about().card.state, bytes);
        for (std::size_t i = 0; state && i < state->children().size(); ++i) {
            if (auto& field = fields[{node, i}]; field.first != state->children()[i]) {
                field = {state->children()[i], id};
            }
        }
    });
    for (const auto& field : fields) {
        keys.insert(field.second.second);
    }
    return keys;
}

/// Selects the lines of one log to retain, working backwards from the log's end.
class LinePicker
{
public:
    explicit LinePicker(std::string_view text)
    {
        LineIterator lines(text);
        for (TextLine line; lines.next(line);) {
            m_lines.push_back({line.number, {line.whole.data(), line.whole.size() + 1}});
        }
        m_position = m_decided = m_lines.size();
    }

    void moveTo(std::uint32_t number)
    {
        while (m_position > 0 && m_lines[m_position - 1].number >= number) {
            --m_position;
        }
    }

    /// Selects all lines from the current position on, as far as the budget allows.
    void pickAll(std::uint64_t& budget) { pick(m_position, budget); }

    /// Selects the lines around the current position. They give the names and reasons that belong
    /// to an event, and show which logs continued after it.
    void pickAround(std::uint64_t& budget)
    {
        constexpr std::size_t context = 20;
        m_decided = std::min(m_decided, m_position + context);
        pick(m_position - std::min(m_position, context), budget);
    }

    /// Returns the selected lines, with markers for the dropped lines. `count` is the total number
    /// of lines that the log has had.
    [[nodiscard]] std::string text(std::uint32_t count) const
    {
        std::string text;
        std::uint32_t number = 0;
        for (const auto& line : m_lines) {
            if (line.isPicked) {
                text.append(skippedLinesMarker(line.number - number - 1)).append(line.text);
                number = line.number;
            }
        }
        return text.append(skippedLinesMarker(count - number));
    }

private:
    struct Candidate
    {
        std::uint32_t number;
        std::string_view text;
        bool isPicked = false;
    };

    void pick(std::size_t first, std::uint64_t& budget)
    {
        while (m_decided > first && budget > 0) {
            auto& line = m_lines[--m_decided];
            line.isPicked = true;
            budget -= std::min(budget, weightOfLines(line.text));
        }
    }

    std::vector<Candidate> m_lines;
    std::size_t m_position = 0;
    std::size_t m_decided = 0; ///< lines from this index on are already picked or skipped
};

} // namespace

std::uint64_t weightOfLines(std::string_view text)
{
    constexpr std::size_t longLine = 256;
    std::uint64_t weight = 0;
    while (!text.empty()) {
        const auto length = std::min(text.find('\n'), text.size() - 1) + 1;
        weight += 1 + length / longLine;
        text.remove_prefix(length);
    }
    return weight;
}

void addLogRemark(std::vector<std::string>& remarks, std::string remark)
{
    constexpr std::size_t maxRemarks = 10;
    std::erase(remarks, remark);
    remarks.push_back(std::move(remark));
    if (remarks.size() > maxRemarks) {
        remarks.erase(remarks.begin());
    }
}

void RetainedLines::append(const LineBatches& arrivals)
{
    for (const auto& [name, arrival] : arrivals) {
        auto& log = m_logs[name];
        log.kept.lines += arrival.lines;
        log.count += static_cast<std::uint32_t>(std::ranges::count(arrival.lines, '\n'));
        m_weight += weightOfLines(arrival.lines);
        for (const auto& remark : arrival.remarks) {
            addLogRemark(log.kept.remarks, remark);
        }
    }
}

bool RetainedLines::isNearLineLimit() const
{
    return std::ranges::any_of(m_logs,
                               [](const auto& log) { return log.second.count > 4'000'000'000U; });
}

RetainedLines RetainedLines::selected(const FollowedRun& run, const Selection& selection) const
{
    std::map<std::string_view, LinePicker> pickers;
    for (const auto& [name, log] : m_logs) {
        pickers.emplace(name, log.kept.lines);
    }
    auto budget = selection.weight;
    const auto pickAround = [&] {
        for (auto& each : pickers) {
            each.second.pickAround(budget);
        }
    };
    pickAround();
    auto event = run.last();
    for (; event && budget > 0 && (*run.trace)[event].at >= selection.from; --event.value) {
        if (const auto [log, line] = run.locations[event.value]; line != 0) {
            auto& picker = pickers.at(run.logs[log]);
            picker.moveTo(line);
            picker.pickAll(budget);
        }
    }
    auto keys = keyEventsOf(run, event);
    keys.insert(selection.pinned.begin(), selection.pinned.end());
    budget = selection.weight;
    for (pickAround(); event && budget > 0; --event.value) {
        if (const auto [log, line] = run.locations[event.value]; line != 0) {
            pickers.at(run.logs[log]).moveTo(line);
        }
        if (keys.contains(event)) {
            pickAround();
        }
    }
    RetainedLines rest;
    for (const auto& [name, log] : m_logs) {
        auto text = pickers.at(name).text(log.count);
        rest.m_weight += weightOfLines(text);
        rest.m_logs[name] = {{std::move(text), log.kept.remarks}, log.count};
    }
    rest.m_hasDropped = m_hasDropped || rest.m_weight < m_weight;
    return rest;
}

std::vector<InputFile> RetainedLines::inputs() const
{
    std::vector<InputFile> inputs;
    std::vector<std::string> remarks;
    if (m_hasDropped) {
        remarks.emplace_back(
            "Older lines were dropped, except around changes of role and findings.");
    }
    for (const auto& [name, log] : m_logs) {
        remarks.insert(remarks.end(), log.kept.remarks.begin(), log.kept.remarks.end());
        if (TextLine line; LineIterator(log.kept.lines).next(line)) {
            inputs.push_back({name, log.kept.lines});
        }
    }
    // Attach the remarks to the largest input, which an import is least likely to leave out.
    if (!inputs.empty()) {
        std::ranges::max_element(inputs, {}, [](const InputFile& each) {
            return each.text.size();
        })->remarks = std::move(remarks);
    }
    return inputs;
}

} // namespace lightcone::real::logs
