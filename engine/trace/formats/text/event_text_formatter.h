#pragma once

#include "engine/describe/text.h"
#include "engine/trace/event.h"
#include "engine/trace/formats/format.h"
#include "engine/trace/trace.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace lightcone::trace::formats {

/// Texts for events, shared by all formats.
class EventTextFormatter
{
public:
    explicit EventTextFormatter(const RunInfo&);

    [[nodiscard]] const describe::NodeNames& names() const { return m_names; }
    [[nodiscard]] std::string name(NodeId id) const { return m_about->nameOf(id); }

    /// The meaning of `detail` for the event's kind: "loss", "message", "done"; empty if it has
    /// none.
    [[nodiscard]] std::string detail(const Event&) const;

    /// A payload as a short phrase; empty if there is none.
    [[nodiscard]] std::string payloadSummary(const Event&) const;

    /// Whether the payload is only a text.
    [[nodiscard]] static bool isText(const Event&);

    /// The complete payload on one line.
    [[nodiscard]] std::string payloadText(const Event&) const;

    /// "c1#7"; empty if there is none.
    [[nodiscard]] std::string request(const Event&) const;

    /// The name of the timer that fired, or of the invariant that was broken.
    [[nodiscard]] std::string tag(const Event&) const;

    /// What happened at the event's node, without its name: "sends Vote 3 to n2".
    [[nodiscard]] std::string sentence(const Event&) const;

private:
    [[nodiscard]] std::string describeMessageEvent(const Event&) const;
    [[nodiscard]] std::string describeOtherEvent(const Event&) const;

    const RunInfo* m_about;
    describe::NodeNames m_names;
};

/// The enumerator's name as in shapes and JSON.
std::string kindName(Kind);

/// Calls visit(id, event) for each event of the excerpt, in order, and reports progress. The error
/// is the stream's, or says that the work was cancelled.
template <class Visit>
Result<void> forEachExported(const ExportRange&, std::ostream&, Visit visit);

/// Limits the excerpt to events that the trace has.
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
