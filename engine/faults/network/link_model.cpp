#include "engine/faults/network/link_model.h"

#include "engine/core/check.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::faults::network {

namespace {

constexpr auto longest = std::chrono::hours(24);

struct BandwidthUnit
{
    std::string_view name;
    Bandwidth bytes; ///< bytes per second
};

// Formatting uses the first unit that fits, so the byte units come first, from largest to smallest.
constexpr std::array<BandwidthUnit, 7> bandwidthUnits{{{"GB/s", 1'000'000'000},
                                                       {"MB/s", 1'000'000},
                                                       {"kB/s", 1'000},
                                                       {"B/s", 1},
                                                       {"Gbit/s", 125'000'000},
                                                       {"Mbit/s", 125'000},
                                                       {"kbit/s", 125}}};

std::string numberText(double number)
{
    return fmt::format("{}", number);
}

Result<LatencyModel> readLongTailed(std::string_view text)
{
    const auto words = trimmed(text);
    const auto space = words.rfind(' ');
    const auto median =
        parseBoundedDuration(space == std::string_view::npos ? words : words.substr(0, space));
    if (!median) {
        return median.error();
    }
    double sigma = 1;
    if (space != std::string_view::npos) {
        const auto number = trace::parsedNumber<double>(words.substr(space + 1));
        if (!number || !(*number >= 0) || *number > 5) {
            return fail("expected a tail from 0 to 5 after the median, as in 'long 2ms 1.2'");
        }
        sigma = *number;
    }
    return LatencyModel::longTailed(*median, sigma);
}

} // namespace

std::string_view trimmed(std::string_view text)
{
    while (!text.empty() && text.front() == ' ') {
        text.remove_prefix(1);
    }
    while (!text.empty() && text.back() == ' ') {
        text.remove_suffix(1);
    }
    return text;
}

Result<Duration> parseBoundedDuration(std::string_view text)
{
    const auto time = parseDuration(trimmed(text));
    if (!time) {
        return time.error();
    }
    if (*time < Duration::zero() || *time > longest) {
        return fail("expected a time from 0 to 24 hours, found '" + std::string(text) + "'");
    }
    return time;
}

LatencyModel LatencyModel::constant(Duration always)
{
    return {LatencyKind::Constant, always, {}, 0};
}

LatencyModel LatencyModel::uniform(Duration low, Duration high)
{
    return {LatencyKind::Uniform, low, high, 0};
}

LatencyModel LatencyModel::exponential(Duration mean)
{
    return {LatencyKind::Exponential, mean, {}, 0};
}

LatencyModel LatencyModel::longTailed(Duration median, double sigma)
{
    return {LatencyKind::LongTailed, median, {}, sigma};
}

Duration LatencyModel::draw(Dice& dice) const
{
    switch (kind) {
    case LatencyKind::Constant:
        return typical;
    case LatencyKind::Uniform:
        return dice.between(typical, std::max(typical, high));
    case LatencyKind::Exponential:
        return std::min<Duration>(dice.exponential(typical), longest);
    case LatencyKind::LongTailed:
        return std::min<Duration>(dice.logNormal(typical, sigma), longest);
    }
    checkFailed("a known kind of latency", BOOST_CURRENT_LOCATION);
}

std::string toText(const LatencyModel& model)
{
    const auto typical = toScenarioText(model.typical);
    switch (model.kind) {
    case LatencyKind::Constant:
        return typical;
    case LatencyKind::Uniform:
        return typical + ".." + toScenarioText(model.high);
    case LatencyKind::Exponential:
        return "exp " + typical;
    case LatencyKind::LongTailed:
        return "long " + typical + " " + numberText(model.sigma);
    }
    checkFailed("a known kind of latency", BOOST_CURRENT_LOCATION);
}

Result<LatencyModel> parseLatency(std::string_view text)
{
    const auto whole = trimmed(text);
    if (whole.starts_with("exp ")) {
        const auto mean = parseBoundedDuration(whole.substr(4));
        return mean ? Result<LatencyModel>(LatencyModel::exponential(*mean)) : mean.error();
    }
    if (whole.starts_with("long ")) {
        return readLongTailed(whole.substr(5));
    }
    const auto dots = whole.find("..");
    if (dots == std::string_view::npos) {
        const auto always = parseBoundedDuration(whole);
        return always
            ? Result<LatencyModel>(LatencyModel::constant(*always))
            : fail("expected a latency such as 5ms, 1ms..5ms, 'exp 3ms' or 'long 2ms 1.2', found '"
                   + std::string(text) + "'");
    }
    const auto low = parseBoundedDuration(whole.substr(0, dots));
    if (!low) {
        return low.error();
    }
    const auto high = parseBoundedDuration(whole.substr(dots + 2));
    if (!high) {
        return high.error();
    }
    if (*high < *low) {
        return fail("expected the lower bound first, as in 1ms..5ms, found '" + std::string(text)
                    + "'");
    }
    return LatencyModel::uniform(*low, *high);
}

Result<Bandwidth> parseBandwidth(std::string_view text)
{
    const auto whole = trimmed(text);
    if (whole == "unlimited") {
        return unlimited;
    }
    for (const auto& unit : bandwidthUnits) {
        const auto number = whole.ends_with(unit.name)
            ? trace::parsedNumber<double>(whole.substr(0, whole.size() - unit.name.size()))
            : std::nullopt;
        const auto bytes = number.value_or(0) * static_cast<double>(unit.bytes);
        if (bytes >= 1 && bytes <= 1e12) {
            return static_cast<Bandwidth>(std::llround(bytes));
        }
    }
    return fail("expected a bandwidth from 1B/s to 1000GB/s, such as 500kB/s or 10Mbit/s, or "
                "unlimited, found '"
                + std::string(text) + "'");
}

std::string bandwidthText(Bandwidth bandwidth)
{
    if (bandwidth == unlimited) {
        return "unlimited";
    }
    const auto& unit = *std::ranges::find_if(
        bandwidthUnits, [&](const BandwidthUnit& each) { return bandwidth % each.bytes == 0; });
    return fmt::format("{}{}", bandwidth / unit.bytes, unit.name);
}

bool LinkChange::empty() const
{
    return *this == LinkChange{};
}

LinkModel LinkChange::appliedTo(LinkModel model) const
{
    model.latency = latency.value_or(model.latency);
    model.loss = loss.value_or(model.loss);
    model.duplicate = duplicate.value_or(model.duplicate);
    model.reorder = reorder.value_or(model.reorder);
    model.reorderBy = reorderBy.value_or(model.reorderBy);
    model.bandwidth = bandwidth.value_or(model.bandwidth);
    return model;
}

LinkChange LinkChange::mergedOver(const LinkChange& before) const
{
    return {latency ? latency : before.latency,       loss ? loss : before.loss,
            duplicate ? duplicate : before.duplicate, reorder ? reorder : before.reorder,
            reorderBy ? reorderBy : before.reorderBy, bandwidth ? bandwidth : before.bandwidth};
}

std::string difference(const LinkModel& model, const LinkModel& from)
{
    std::string text;
    const auto add = [&](bool differs, std::string_view name, const std::string& value) {
        if (differs) {
            text += fmt::format("{}{} {}", text.empty() ? "" : ", ", name, value);
        }
    };
    add(model.bandwidth != from.bandwidth, "bandwidth", bandwidthText(model.bandwidth));
    add(model.latency != from.latency, "latency", toText(model.latency));
    add(model.loss != from.loss, "loss", chanceText(model.loss));
    add(model.duplicate != from.duplicate, "duplicate", chanceText(model.duplicate));
    add(model.reorder != from.reorder, "reorder", chanceText(model.reorder));
    add(model.reorderBy != from.reorderBy, "reorderBy", toScenarioText(model.reorderBy));
    return text;
}

Result<double> parseChance(std::string_view text)
{
    auto digits = trimmed(text);
    const bool percent = digits.ends_with('%');
    if (percent) {
        digits.remove_suffix(1);
    }
    const auto number = trace::parsedNumber<double>(digits);
    const auto chance = number.value_or(-1) / (percent ? 100 : 1);
    if (!(chance >= 0 && chance <= 1)) {
        return fail("expected a probability from 0 to 1 or from 0% to 100%, found '"
                    + std::string(text) + "'");
    }
    return chance;
}

std::string chanceText(double chance)
{
    // Uses percent only if reading it back gives exactly the same value.
    const auto percent = fmt::format("{:.6g}%", chance * 100);
    const auto back = parseChance(percent);
    return back && *back == chance ? percent : numberText(chance);
}

} // namespace lightcone::faults::network
