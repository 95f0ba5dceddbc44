#include "engine/describe/printable.h"
#include "engine/trace/causality.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/formats/writers.h"

#include <boost/json/serialize.hpp>
#include <boost/json/string.hpp>

#include <fmt/format.h>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::trace::formats {

namespace {

/// ShiViz reads the first two lines of a file as a regular expression and a run delimiter. Empty
/// lines select its default expression, `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`, and a single
/// run. In pasted text, ShiViz ignores the empty lines.
constexpr std::string_view opening = "\n\n";

/// Returns true if `\s` matches the code point in JavaScript.
bool isScriptBlank(char32_t point)
{
    constexpr std::u32string_view others = U" \t\u00A0\u1680\u202F\u205F\u3000\uFEFF";
    return describe::endsLine(point) || (point >= 0x2000 && point <= 0x200A)
        || others.find(point) != std::u32string_view::npos;
}

/// Returns the name with its whitespace replaced, because ShiViz ends a host's name at the first
/// space.
std::string host(const std::string& name)
{
    std::string out;
    describe::forEachCharacter(name, [&](char32_t point, std::string_view bytes) {
        out += isScriptBlank(point) || describe::isControlPoint(point) ? "_" : bytes;
    });
    return out.empty() ? "_" : out;
}

std::string oneLine(const std::string& given)
{
    std::string text;
    describe::forEachCharacter(given, [&](char32_t point, std::string_view bytes) {
        text += describe::endsLine(point) ? " " : bytes;
    });
    text = describe::printable(text);
    // Double the first space if a brace follows it. ShiViz would otherwise read "lets {n5} catch
    // up" as a host and its clock.
    if (const auto blank = text.find(" {"); blank != std::string::npos && blank == text.find(' ')) {
        text.insert(blank, " ");
    }
    return text;
}

/// Counts the exported events of each node. ShiViz expects each host's clock to count 1, 2, 3 …, so
/// the clocks must skip the events that are not exported.
class WrittenEventCounts
{
public:
    /// Records whether the node's next event is written or left out.
    void add(NodeId node, bool written)
    {
        auto& counts = m_written[node];
        counts.push_back((counts.empty() ? 0 : counts.back()) + (written ? 1 : 0));
    }

    /// Returns how many of the node's first `known` events are written.
    [[nodiscard]] std::uint32_t of(NodeId node, std::uint32_t known) const
    {
        const auto found = m_written.find(node);
        return found != m_written.end() && known > 0 && known <= found->second.size()
            ? found->second[known - 1]
            : 0;
    }

private:
    std::map<NodeId, std::vector<std::uint32_t>> m_written;
};

} // namespace

Result<void> writeShiviz(const ExportRange& asked, std::ostream& out)
{
    const auto excerpt = clampedToTrace(asked);
    const auto& trace = *excerpt.trace;
    const EventTextFormatter formatter(trace.about());
    // The trace outlives the excerpt, so no ownership is needed.
    const TracePtr borrowed(TracePtr{}, &trace);
    Causality causality(borrowed);
    WrittenEventCounts counts;
    bool begun = false;
    const auto write = [&](EventId id, const Event& event, const auto& clock) {
        const bool asks = id >= excerpt.first && (!excerpt.filter || excerpt.filter(id, event));
        counts.add(event.node, asks);
        if (!asks) {
            return;
        }
        std::string entries;
        for (const auto& [node, known] : clock) {
            if (const auto count = counts.of(node, known); count > 0) {
                entries += fmt::format(
                    "{}{}:{}", entries.empty() ? "" : ", ",
                    boost::json::serialize(boost::json::string(host(formatter.name(node)))), count);
            }
        }
        out << (std::exchange(begun, true) ? "" : opening)
            << oneLine(formatter.sentenceWithLogLine(event)) << "\n"
            << host(formatter.name(event.node)) << " {" << entries << "}\n";
    };
    constexpr std::uint64_t slice = 16384;
    for (std::uint64_t first = 1; first <= excerpt.last.value; first += slice) {
        if (excerpt.progress.cancelled()) {
            return fail("export was cancelled");
        }
        if (!out) {
            return fail("could not be written: is the disk full?");
        }
        const EventId last(std::min(first + slice - 1, excerpt.last.value));
        causality.forEachClock(EventId(first), last, [&](EventId id, const auto& clock) {
            if (isLocal(trace[id])) {
                write(id, trace[id], clock);
            }
        });
        excerpt.progress.report(static_cast<double>(last.value)
                                / static_cast<double>(excerpt.last.value));
    }
    return {};
}

} // namespace lightcone::trace::formats
