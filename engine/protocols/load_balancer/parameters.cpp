#include "engine/protocols/load_balancer/parameters.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::protocols::load_balancer {
namespace {

constexpr std::uint32_t maxWeight = 1000;

bool isPrime(std::uint32_t value)
{
    for (std::uint32_t divisor = 2; divisor * divisor <= value; ++divisor) {
        if (value % divisor == 0) {
            return false;
        }
    }
    return value > 1;
}

Result<void> validateAgents(const Parameters& p)
{
    if (p.upstreamTimeout >= p.timeout) {
        return fail(fmt::format("upstreamTimeout: expected less than timeout ({}), or an "
                                "unresponsive backend makes agents suspect the balancer, found {}",
                                toText(p.timeout), toText(p.upstreamTimeout)));
    }
    return {};
}

Result<void> validateBalancers(const Parameters& p)
{
    if (!isPrime(p.tableSize) || p.tableSize < p.backends) {
        return fail(fmt::format(
            "tableSize: expected a prime number that is at least the number of backends, found {}",
            p.tableSize));
    }
    return {};
}

Result<void> validateRegions(const Parameters& p)
{
    const auto regions = splitAtBlanks(p.regions);
    if (!regions.empty() && regions.size() != p.backends) {
        return fail(fmt::format("regions: expected a region per backend ({}), found {}", p.backends,
                                regions.size()));
    }
    if (regions.empty() && p.strategy == Strategy::Geography) {
        return fail("regions: expected a region for each backend with strategy=geography, as in "
                    "\"eu eu us us\"");
    }
    const auto distances = parseDistances(p.distances);
    if (!distances) {
        return distances.error();
    }
    for (const auto& each : *distances) {
        for (const auto& end : {each.from, each.to}) {
            if (std::find(regions.begin(), regions.end(), end) == regions.end()) {
                return fail(fmt::format("distances: '{}' is not the region of any backend", end));
            }
        }
    }
    return {};
}

} // namespace

std::vector<std::string> splitAtBlanks(std::string_view text)
{
    std::vector<std::string> words;
    while (!text.empty()) {
        const auto blank = std::min(text.find(' '), text.size());
        if (blank > 0) {
            words.emplace_back(text.substr(0, blank));
        }
        text.remove_prefix(std::min(blank + 1, text.size()));
    }
    return words;
}

Result<void> validateWeights(const std::vector<std::uint32_t>& weights, std::size_t backends)
{
    if (weights.size() != backends) {
        return fail(fmt::format("expected a weight for each of the {} backends, found {}", backends,
                                weights.size()));
    }
    const auto maximum = *std::max_element(weights.begin(), weights.end());
    if (maximum == 0 || maximum > maxWeight) {
        return fail(fmt::format("expected weights from 0 to {}, one of them above 0, found {} as "
                                "the highest",
                                maxWeight, maximum));
    }
    return {};
}

Result<std::vector<std::uint32_t>> parseWeights(std::string_view text, std::uint32_t backends)
{
    std::vector<std::uint32_t> weights;
    for (const auto& word : splitAtBlanks(text)) {
        std::uint32_t weight = 0;
        const auto* end = word.data() + word.size();
        const auto read = std::from_chars(word.data(), end, weight);
        if (read.ec != std::errc{} || read.ptr != end) {
            return fail(
                fmt::format("weights: expected whole numbers such as \"5 1 1\", found '{}'", word));
        }
        weights.push_back(weight);
    }
    if (weights.empty()) {
        weights.assign(backends, 1);
    }
    if (const auto valid = validateWeights(weights, backends); !valid) {
        return fail("weights: " + valid.error().message);
    }
    return weights;
}

Result<std::vector<RegionDistance>> parseDistances(std::string_view text)
{
    std::vector<RegionDistance> distances;
    while (!text.empty()) {
        const auto comma = std::min(text.find(','), text.size());
        const auto words = splitAtBlanks(text.substr(0, comma));
        text.remove_prefix(std::min(comma + 1, text.size()));
        const auto far = words.size() == 3 ? parseDuration(words[2]) : Result<Duration>(fail(""));
        if (!far || *far < Duration::zero()) {
            return fail("distances: expected two regions and the distance between them, as in \"eu "
                        "us 40ms, us ap 60ms\"");
        }
        distances.push_back({words[0], words[1], *far});
    }
    return distances;
}

Result<void> validate(const Parameters& parameters)
{
    for (const auto& result :
         {validateAgents(parameters), validateBalancers(parameters), validateRegions(parameters)}) {
        if (!result) {
            return result;
        }
    }
    const auto weights = parseWeights(parameters.weights, parameters.backends);
    return weights ? Result<void>() : weights.error();
}

} // namespace lightcone::protocols::load_balancer
