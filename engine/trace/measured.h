#pragma once

#include "engine/trace/event_text.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

/// What real nodes measure beside their steps: their standstills, and the age of requests.
namespace lightcone::trace {

/// The detail of a Pause that nobody has injected: the node found afterwards that it had not run.
constexpr std::uint8_t measuredPause = 1;

constexpr bool isMeasuredPause(const Event& event)
{
    return event.kind == Kind::Pause && event.detail == measuredPause;
}

constexpr std::string_view agePrefix = "began this request ";
constexpr std::string_view ageSuffix = " ago";

/// A client's Note. The Request event of a real client stands where a node first read it.
inline std::string ageNoteText(Duration age)
{
    return std::string(agePrefix).append(toScenarioText(age)).append(ageSuffix);
}

/// When the request of such a note began, but not before the run. Nothing for other events.
inline std::optional<Instant> requestStartOf(const Event& event)
{
    if (event.kind != Kind::Note || !isClient(event.node) || event.peer) {
        return std::nullopt;
    }
    const auto text = textOf(event);
    const auto rest = std::string_view(text).substr(std::min(text.size(), agePrefix.size()));
    if (!text.starts_with(agePrefix) || !rest.ends_with(ageSuffix)) {
        return std::nullopt;
    }
    const auto age = parseDuration(rest.substr(0, rest.size() - ageSuffix.size()));
    if (!age || *age < Duration::zero()) {
        return std::nullopt;
    }
    return event.at - std::min(*age, event.at.time_since_epoch());
}

} // namespace lightcone::trace
