#pragma once

#include "engine/describe/text.h"
#include "engine/trace/event.h"
#include "engine/trace/formats/format.h"
#include "engine/trace/trace.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace lightcone::trace::formats {

/// Formats events as text. All export formats use this class.
class EventTextFormatter
{
public:
    explicit EventTextFormatter(const RunInfo&);

    [[nodiscard]] const describe::NodeNames& names() const { return m_names; }
    [[nodiscard]] std::string name(NodeId id) const { return m_about->nameOf(id); }

    /// Returns the meaning of Event::detail, such as "loss", "message" or "done"; empty if the
    /// event's kind has no detail.
    [[nodiscard]] std::string detail(const Event&) const;

    /// Returns the payload as a short phrase; empty if there is no payload.
    [[nodiscard]] std::string payloadSummary(const Event&) const;

    /// Returns true if the payload is only a text.
    [[nodiscard]] static bool isText(const Event&);

    /// Returns the complete payload on one line.
    [[nodiscard]] std::string payloadText(const Event&) const;

    /// Returns the event's request id, such as "c1#7"; empty if the event has none.
    [[nodiscard]] std::string request(const Event&) const;

    /// Returns the name of the timer that fired, or of the invariant that was violated.
    [[nodiscard]] std::string tag(const Event&) const;

    /// Describes what happened at the event's node, without the node's name: "sends Vote 3 to n2".
    [[nodiscard]] std::string sentence(const Event&) const;

    /// Returns the text of the imported line that states the event; empty if there is none.
    [[nodiscard]] static std::string logLine(const Event&);
    /// Like sentence(), followed by the log line unless the sentence contains that line.
    [[nodiscard]] std::string sentenceWithLogLine(const Event&) const;

private:
    [[nodiscard]] std::string describeMessageEvent(const Event&) const;
    [[nodiscard]] std::string describeOtherEvent(const Event&) const;

    const RunInfo* m_about;
    describe::NodeNames m_names;
};

/// Returns the enumerator's name, as spelled in shapes and JSON.
std::string kindName(Kind);

/// Calls visit(id, event) for each event of the range, in order, and reports progress. Returns an
/// error if the stream has failed or the export was cancelled.
template <class Visit>
Result<void> forEachExported(const ExportRange&, std::ostream&, Visit visit);

/// Limits the range to the events that the trace contains.
ExportRange clampedToTrace(ExportRange);

template <class Visit>
Result<void> forEachExported(const ExportRange& excerpt, std::ostream& out, Visit visit)
{
    constexpr std::uint64_t slice = 4096;
    const auto first = excerpt.first.value;
    const auto last = excerpt.last.value;
    for (auto begin = first; begin <= last; begin += slice) {
        if (excerpt.progress.cancelled()) {
            return fail("export was cancelled");
        }
        if (!out) {
            return fail("could not be written: is the disk full?");
        }
        const EventId end(std::min(begin + slice - 1, last));
        forEach(*excerpt.trace, EventId(begin), end, [&](EventId id, const Event& event) {
            if (!excerpt.filter || excerpt.filter(id, event)) {
                visit(id, event);
            }
        });
        excerpt.progress.report(static_cast<double>(end.value - first + 1)
                                / static_cast<double>(last - first + 1));
    }
    return {};
}

} // namespace lightcone::trace::formats
