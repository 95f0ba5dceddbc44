#include "engine/real/cluster/round_trip.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::cluster {

namespace {

Duration withinRoundTrips(Duration roundTrip)
{
    return std::clamp(roundTrip, defaultsRoundTrip, longestRoundTrip);
}

Duration scaledToRoundTrip(Duration time, Duration roundTrip)
{
    const auto steps = std::chrono::ceil<std::chrono::milliseconds>(withinRoundTrips(roundTrip));
    const auto defaultSteps = defaultsRoundTrip / std::chrono::milliseconds(1);
    return time > Duration::max() / steps.count() ? time : time * steps.count() / defaultSteps;
}

/// Returns true if the parameter is a duration that scales with the round trip. A default of 0
/// disables a feature, so such a parameter is not scaled.
bool followsNetwork(const node::ParameterCard& parameter)
{
    return parameter.byDefault.kind() == describe::ShapeKind::Duration && parameter.live.empty()
        && parameter.byDefault.asDuration() > Duration::zero();
}

Duration valueAt(const node::ParameterCard& parameter, Duration roundTrip)
{
    const auto value = scaledToRoundTrip(parameter.byDefault.asDuration(), roundTrip);
    const auto* maximum = std::get_if<Duration>(&parameter.range.to);
    return maximum != nullptr ? std::min(value, *maximum) : value;
}

/// Returns the enabled parameters that are timeouts for a response. A parameter with a short
/// default is taken to be a pause or a period, which is harmless when too short. If all defaults
/// are short, the longest counts as a timeout.
std::vector<const node::ParameterCard*> waitsOf(const node::Card& card,
                                                const describe::Value& parameters)
{
    std::vector<const node::ParameterCard*> waits;
    Duration longest{};
    for (const auto& parameter : card.parameters) {
        const auto* value = parameters.find(parameter.name);
        if (followsNetwork(parameter) && value != nullptr
            && value->asDuration() > Duration::zero()) {
            waits.push_back(&parameter);
            longest = std::max(longest, parameter.byDefault.asDuration());
        }
    }
    const auto minimum = std::min(longest, 2 * roundTripMargin * defaultsRoundTrip);
    std::erase_if(waits, [&](const auto* each) { return each->byDefault.asDuration() < minimum; });
    return waits;
}

} // namespace

std::vector<std::pair<std::string, std::string>> timeoutsFor(const node::Card& card,
                                                             Duration roundTrip)
{
    std::vector<std::pair<std::string, std::string>> timeouts;
    for (const auto& parameter : card.parameters) {
        if (followsNetwork(parameter) && roundTrip > defaultsRoundTrip) {
            timeouts.emplace_back(parameter.name, toScenarioText(valueAt(parameter, roundTrip)));
        }
    }
    return timeouts;
}

Duration roundTripOf(const node::Card& card, const describe::Value& parameters)
{
    std::vector<double> factors;
    for (const auto* wait : waitsOf(card, parameters)) {
        const std::chrono::duration<double> value = parameters.find(wait->name)->asDuration();
        factors.push_back(value / wait->byDefault.asDuration());
    }
    if (factors.empty()) {
        return defaultsRoundTrip;
    }
    std::ranges::sort(factors);
    constexpr auto maximum = static_cast<double>(longestRoundTrip / defaultsRoundTrip);
    const auto median = std::clamp(factors[(factors.size() - 1) / 2], 1.0, maximum);
    return std::chrono::round<std::chrono::milliseconds>(median * defaultsRoundTrip);
}

std::string longerTimeouts(const node::Card& card, const describe::Value& parameters,
                           Duration roundTrip)
{
    const auto isShorter = [&](const node::ParameterCard& parameter, Duration than) {
        const auto value = parameters.find(parameter.name)->asDuration();
        return value > Duration::zero() && value < valueAt(parameter, than);
    };
    const auto minimum = roundTrip / roundTripMargin;
    if (minimum <= defaultsRoundTrip
        || std::ranges::none_of(waitsOf(card, parameters),
                                [&](const auto* each) { return isShorter(*each, minimum); })) {
        return {};
    }
    // Round to the nearest multiple of the default round trip, so that the suggested timeouts are
    // round numbers.
    const auto requested =
        (roundTrip + defaultsRoundTrip / 2) / defaultsRoundTrip * defaultsRoundTrip;
    std::string settings;
    for (const auto& parameter : card.parameters) {
        if (followsNetwork(parameter) && isShorter(parameter, requested)) {
            settings += fmt::format("{}{} = \"{}\"", settings.empty() ? "" : ", ", parameter.name,
                                    toScenarioText(valueAt(parameter, requested)));
        }
    }
    return settings;
}

node::ClientSettings clientSettingsFor(Duration madeFor, Duration distance)
{
    // A request to a new node takes one round trip each for TCP, TLS, the greeting and the request.
    constexpr int roundTripsToAsk = 4;
    constexpr int nodesToAsk = 3;
    node::ClientSettings settings;
    const auto way = roundTripsToAsk * std::min(distance, longestRoundTrip);
    settings.timeout = scaledToRoundTrip(settings.timeout, madeFor) + way;
    settings.patience = scaledToRoundTrip(settings.patience, madeFor) + nodesToAsk * way;
    return settings;
}

} // namespace lightcone::real::cluster
