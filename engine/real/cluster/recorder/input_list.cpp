#include "engine/real/cluster/recorder/input_list.h"

#include "engine/describe/described.h"
#include "engine/describe/printable.h"
#include "engine/describe/text.h"
#include "engine/real/cluster/mirror/hints.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// Calls visit() with each input and its time in the part's trace, until visit() returns false.
void forEachTimedInput(FlightPart& part, const Progress& progress,
                       const std::function<bool(const mirror::Input&, Instant)>& visit)
{
    std::optional<Duration> origin;
    part.forEachInput(progress, [&](const mirror::Input& input) {
        if (!origin) {
            const bool isLaterPart = std::holds_alternative<mirror::PartBegan>(input.what);
            origin = isLaterPart ? input.at.time_since_epoch() : Duration::zero();
        }
        return visit(input, input.at - *origin);
    });
}

/// Returns true if such an input causes such an event, which nothing else causes.
bool isEventOfInput(const trace::Event& event, const mirror::Input& input)
{
    const auto* recorded = std::get_if<mirror::InputRecorded>(&input.what);
    if (recorded == nullptr || event.node != input.node) {
        return false;
    }
    const auto& what = recorded->entry.what;
    switch (event.kind) {
    case trace::Kind::Start:
    case trace::Kind::Restart:
        return std::holds_alternative<Booted>(what);
    case trace::Kind::Timer:
        return std::holds_alternative<TimerFired>(what);
    case trace::Kind::Sync:
        return std::holds_alternative<WritesSynced>(what);
    case trace::Kind::Deliver:
        return deliveryIn(what) != nullptr || mirror::requestIn(what) != nullptr;
    default:
        return false;
    }
}

class InputFormatter
{
public:
    InputFormatter(const FlightLayout& layout, const trace::RunInfo& about)
        : m_layout(&layout)
        , m_names(about.names())
    {
    }

    [[nodiscard]] std::string textOf(const mirror::Input& input) const
    {
        if (const auto* recorded = std::get_if<mirror::InputRecorded>(&input.what)) {
            return textOf(recorded->entry.what);
        }
        if (std::holds_alternative<mirror::NodeJoined>(input.what)) {
            return "NodeJoined";
        }
        return std::holds_alternative<mirror::PartBegan>(input.what)
            ? "PartBegan"
            : describe::toText(describe::toValue(input.what), m_names);
    }

private:
    [[nodiscard]] std::string textOf(const Input& input) const
    {
        if (const auto* message = deliveryIn(input)) {
            return fmt::format("{} → {}", m_names.name(message->message.from),
                               textOf(message->body, m_layout->message));
        }
        if (const auto* request = mirror::requestIn(input)) {
            return fmt::format("{} → {}",
                               describe::toText(describe::toValue(request->request), m_names),
                               textOf(request->body, m_layout->request));
        }
        if (const auto* fired = std::get_if<TimerFired>(&input); fired != nullptr && m_layout->timer
            && fired->kind < m_layout->timer->enumerators.size()) {
            return fmt::format("TimerFired{{kind {}, about {}}}",
                               m_layout->timer->enumerators[fired->kind].name, fired->about);
        }
        return std::holds_alternative<Booted>(input)
            ? "Booted"
            : describe::toText(describe::toValue(input), m_names);
    }

    [[nodiscard]] std::string textOf(const Bytes& body, const describe::ShapePtr& shape) const
    {
        const auto value = shape ? describe::decodeValue(shape, body) : fail("no type");
        return describe::toText(value ? *value : describe::toValue(body), m_names);
    }

    const FlightLayout* m_layout;
    describe::NodeNames m_names;
};

void appendListedEvent(trace::Trace& trace, trace::Kind kind, NodeId node, Instant at,
                       std::string text)
{
    trace.record(EventId(trace.size() + 1),
                 {.at = at,
                  .node = node,
                  .kind = kind,
                  .payload = node::makePayload(node::Text{std::move(text)})});
}

} // namespace

std::uint64_t inputsCoveredBy(const trace::Trace& trace, FlightPart& part)
{
    if (trace.size() == 0) {
        return 0;
    }
    // Several inputs can have the time of the last event, so match those with that time's events.
    const auto end = trace[EventId(trace.size())].at;
    auto next = trace::eventAt(trace, end - Duration(1)).value + 1;
    std::uint64_t seen = 0;
    std::uint64_t covered = 0;
    forEachTimedInput(part, {}, [&](const mirror::Input& input, Instant at) {
        ++seen;
        if (at < end || std::holds_alternative<mirror::PartBegan>(input.what)) {
            covered = seen;
        }
        for (auto number = next; at == end && number <= trace.size(); ++number) {
            if (isEventOfInput(trace[EventId(number)], input)) {
                covered = seen;
                next = number + 1;
                break;
            }
        }
        return at <= end;
    });
    return covered;
}

std::uint64_t listInputs(FlightPart& part, std::uint64_t known, trace::Trace& trace,
                         const Progress& progress)
{
    constexpr std::size_t maxTextBytes = 2000;
    const auto& members = trace.about().members;
    const InputFormatter formatter(part.head().layout, trace.about());
    const auto end = trace.size() == 0 ? Instant{} : trace[EventId(trace.size())].at;
    std::uint64_t seen = 0;
    std::uint64_t listed = 0;
    forEachTimedInput(part, progress, [&](const mirror::Input& input, Instant at) {
        if (++seen <= known || mirror::NodeHint::fromInput(input)) {
            return true;
        }
        for (std::size_t i = 0; listed == 0 && i < members.size(); ++i) {
            appendListedEvent(trace, trace::Kind::Gap, members[i].id, end,
                              "only its inputs are known from here on");
        }
        auto text = formatter.textOf(input);
        if (text.size() > maxTextBytes) {
            text = text.substr(0, maxTextBytes) + "…";
        }
        const bool isMember = std::ranges::contains(members, input.node, &node::Member::id);
        appendListedEvent(trace, trace::Kind::Note, isMember ? input.node : NodeId{},
                          std::max(at, end), "recorded input: " + describe::printableLine(text));
        ++listed;
        return trace.size() < maxFlightEvents;
    });
    return listed;
}

} // namespace lightcone::real::cluster
