#include "engine/trace/explanation.h"

#include "engine/describe/shape_of.h"

namespace lightcone::trace {

std::optional<Explanation> explanationOf(EventId id, const Event& event)
{
    static const auto requested = describe::fingerprint(*describe::shapeOf<Explanation>());
    if (event.kind != Kind::Violation || !event.payload
        || describe::fingerprint(*event.payload->shape()) != requested) {
        return std::nullopt;
    }
    const auto value = event.payload->describe();
    const auto& fields = value.children();
    Explanation read{fields[0].asText(), fields[1].asText()};
    for (const auto& each : fields[2].children()) {
        const auto& parts = each.children();
        read.operations.push_back(
            {parts[0].asText(), parts[1].asText(), parts[2].asUInt(), parts[3].asUInt()});
        const auto& added = read.operations.back();
        if (added.request == 0 || added.request >= id.value || added.reply >= id.value) {
            return std::nullopt;
        }
    }
    for (const auto& each : fields[3].children()) {
        const auto& parts = each.children();
        read.steps.push_back({parts[0].asUInt(), parts[1].asUInt(), parts[2].asText()});
        if (read.steps.back().from >= read.operations.size()
            || read.steps.back().to >= read.operations.size()) {
            return std::nullopt;
        }
    }
    return read.steps.empty() ? std::nullopt : std::optional(std::move(read));
}

} // namespace lightcone::trace
