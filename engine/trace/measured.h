#pragma once

#include "engine/trace/event_text.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

/// What real nodes measure in addition to their steps: process pauses, the age of requests, and the
/// length of attempts.
namespace lightcone::trace {

/// The detail of a Pause that was not injected: the node noticed afterwards that it had not been
/// running.
constexpr std::uint8_t measuredPause = 1;

constexpr bool isMeasuredPause(const Event& event)
{
    return event.kind == Kind::Pause && event.detail == measuredPause;
}

constexpr std::string_view agePrefix = "began this request ";
constexpr std::string_view ageSuffix = " ago";

/// Returns the text of a client's Note that gives the age of a request. The age is needed because
/// the Request event of a real client is placed where a node first read the request.
inline std::string ageNoteText(Duration age)
{
    return std::string(agePrefix).append(toScenarioText(age)).append(ageSuffix);
}

/// For a Note made by ageNoteText(), returns when the request began, clamped to the start of the
/// run. Returns nullopt for other events.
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

constexpr std::string_view timeoutPrefix = "no answer from ";
constexpr std::string_view timeoutInfix = " for ";

/// Returns the text of a client's Note that ends an attempt without a response.
inline std::string timeoutNoteText(std::string_view node, Duration waited)
{
    return std::string(timeoutPrefix)
        .append(node)
        .append(timeoutInfix)
        .append(lightcone::toText(waited));
}

/// For a Note made by timeoutNoteText(), returns when the attempt began, clamped to the start of
/// the run. Returns nullopt for other events.
inline std::optional<Instant> attemptStartOf(const Event& event)
{
    if (event.kind != Kind::Note || !isClient(event.node) || !event.peer) {
        return std::nullopt;
    }
    const auto text = textOf(event);
    const auto infix = text.rfind(timeoutInfix);
    if (!text.starts_with(timeoutPrefix) || infix == std::string::npos) {
        return std::nullopt;
    }
    const auto waited = parseDuration(std::string_view(text).substr(infix + timeoutInfix.size()));
    if (!waited || *waited < Duration::zero()) {
        return std::nullopt;
    }
    return event.at - std::min(*waited, event.at.time_since_epoch());
}

} // namespace lightcone::trace
