#include "engine/sim/settings.h"

#include "engine/core/check.h"
#include "engine/describe/described.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <functional>
#include <limits>

namespace lightcone::sim {

LinkModel Settings::link() const
{
    return {latency, loss, duplicate, reorder, reorderBy, bandwidth};
}

node::ClientSettings Settings::client() const
{
    node::ClientSettings client;
    client.timeout = clientTimeout;
    client.backOff = clientBackOff;
    client.mostBackOff = std::max(client.mostBackOff, clientBackOff);
    client.patience = clientPatience;
    client.retryRefused = retryRefused;
    return client;
}

namespace {

/// How one setting is read, written and documented.
struct SettingSpec
{
    std::string_view name;
    std::string_view text;
    std::function<Result<void>(Settings&, std::string_view)> read;
    std::function<std::string(const Settings&)> write;
};

template <class T>
SettingSpec wholeNumber(std::string_view name, std::string_view text, T Settings::* member,
                        T minimum, T maximum)
{
    return {name, text,
            [=](Settings& settings, std::string_view words) -> Result<void> {
                T number{};
                const auto* end = words.data() + words.size();
                const auto read = std::from_chars(words.data(), end, number);
                if (words.empty() || read.ec != std::errc{} || read.ptr != end || number < minimum
                    || number > maximum) {
                    return fail(fmt::format("expected a whole number from {} to {}, found '{}'",
                                            minimum, maximum, words));
                }
                settings.*member = number;
                return {};
            },
            [=](const Settings& settings) { return std::to_string(settings.*member); }};
}

template <class T, class Parse, class Write>
SettingSpec parsed(std::string_view name, std::string_view text, T Settings::* member, Parse parse,
                   Write write)
{
    return {name, text,
            [=](Settings& settings, std::string_view words) -> Result<void> {
                const auto value = parse(words);
                if (!value) {
                    return value.error();
                }
                settings.*member = *value;
                return {};
            },
            [=](const Settings& settings) { return write(settings.*member); }};
}

SettingSpec chance(std::string_view name, std::string_view text, double Settings::* member)
{
    return parsed(name, text, member, parseChance, chanceText);
}

SettingSpec time(std::string_view name, std::string_view text, Duration Settings::* member)
{
    return parsed(name, text, member, faults::network::parseBoundedDuration,
                  [](Duration duration) { return toScenarioText(duration); });
}

SettingSpec latency(std::string_view name, std::string_view text, LatencyModel Settings::* member)
{
    return parsed(name, text, member, parseLatency,
                  [](const LatencyModel& model) { return toText(model); });
}

Result<bool> readFlag(std::string_view words)
{
    if (words == "true" || words == "yes") {
        return true;
    }
    if (words == "false" || words == "no") {
        return false;
    }
    return fail("expected true or false, found '" + std::string(words) + "'");
}

SettingSpec flagSetting(std::string_view name, std::string_view text, bool Settings::* member)
{
    return parsed(name, text, member, readFlag,
                  [](bool isSet) { return std::string(isSet ? "true" : "false"); });
}

const std::vector<SettingSpec>& rows()
{
    static const std::vector<SettingSpec> all{
        wholeNumber<std::uint64_t>(
            "seed", "The seed of all random choices: the same seed gives the same run.",
            &Settings::seed, 0, std::numeric_limits<std::uint64_t>::max()),
        wholeNumber<std::uint32_t>("clients", "The number of clients, from 1 to 1000.",
                                   &Settings::clients, 1, 1000),
        latency("latency",
                "The one-way message latency: 5ms, 1ms..5ms (uniform), 'exp 3ms' (exponential with "
                "that mean) or 'long 2ms 1.2' (log-normal with that median and tail).",
                &Settings::latency),
        chance("loss", "The probability that a message is lost, from 0 to 1 or in percent.",
               &Settings::loss),
        chance("duplicate",
               "The probability that a message is duplicated, from 0 to 1 or in percent.",
               &Settings::duplicate),
        chance("reorder",
               "The probability that later messages on the same link may overtake a message, from "
               "0 to 1 or in percent. Other messages stay in order.",
               &Settings::reorder),
        time("reorderBy", "The maximum extra delay of a reordered message.", &Settings::reorderBy),
        latency("sync", "How long a disk sync takes, in the same format as latency.",
                &Settings::sync),
        time("flush", "How long a disk stays idle before it flushes lazy writes.",
             &Settings::flush),
        time("clientTimeout", "How long a client waits for a response from one node.",
             &Settings::clientTimeout),
        time("clientBackOff",
             "How long a client waits before a retry. Doubles with each retry, up to 320 ms.",
             &Settings::clientBackOff),
        time("clientPatience",
             "The deadline of a request, including retries. After it, the request times out and "
             "its outcome is unknown.",
             &Settings::clientPatience),
        flagSetting("retryRefused", "Whether a client retries a request that a node refused.",
                    &Settings::retryRefused),
        parsed("bandwidth",
               "The bandwidth of each direction of a link: 500kB/s, 10Mbit/s or unlimited. "
               "Messages queue behind earlier ones.",
               &Settings::bandwidth, parseBandwidth, bandwidthText),
        parsed(
            "geography",
            "Where nodes and clients are located: oneSite, threeZones, twoRegions, "
            "threeContinents, or the arguments of a regions line.",
            &Settings::geography,
            [](std::string_view words) {
                return Result<std::string>(boost::system::in_place_value, words);
            },
            [](const std::string& words) { return words.empty() ? "oneSite" : words; }),
        time("cpuTime",
             "The CPU time that a node needs for each message or timer. Other messages and timers "
             "queue meanwhile.",
             &Settings::cpuTime),
        wholeNumber<std::uint32_t>("cpuQueue",
                                   "How many messages and timers can queue for a node's CPU. "
                                   "Further messages are dropped.",
                                   &Settings::cpuQueue, 1, 1'000'000),
        parsed("nodeBandwidth",
               "A node's total outgoing bandwidth: 500kB/s, 10Mbit/s or unlimited.",
               &Settings::nodeBandwidth, parseBandwidth, bandwidthText),
        flagSetting("spreadClients",
                    "Whether the clients are spread evenly over the nodes that accept their "
                    "requests. Otherwise they all begin with the first node.",
                    &Settings::spreadClients),
    };
    return all;
}

const SettingSpec* findRow(std::string_view name)
{
    const auto& all = rows();
    const auto found = std::find_if(all.begin(), all.end(),
                                    [&](const SettingSpec& row) { return row.name == name; });
    return found == all.end() ? nullptr : &*found;
}

} // namespace

const std::vector<node::ParameterCard>& settingCards()
{
    static const auto cards = [] {
        std::vector<node::ParameterCard> made;
        const auto defaults = describe::toValue(Settings{});
        for (const auto& row : rows()) {
            const auto* byDefault = defaults.find(row.name);
            check(byDefault != nullptr, "a setting's row names a member of Settings");
            made.push_back({std::string(row.name), std::string(row.text), *byDefault});
        }
        check(made.size() == defaults.children().size(), "every setting has a row");
        return made;
    }();
    return cards;
}

bool isSetting(std::string_view name)
{
    return findRow(name) != nullptr;
}

Result<void> assign(Settings& settings, std::string_view name, std::string_view text)
{
    const auto* row = findRow(name);
    if (row == nullptr) {
        std::string known;
        for (const auto& each : rows()) {
            known += (known.empty() ? "" : ", ") + std::string(each.name);
        }
        return fail("there is no setting '" + std::string(name) + "': expected one of " + known);
    }
    auto read = row->read(settings, faults::network::trimmed(text));
    if (!read) {
        return fail(std::string(name) + ": " + read.error().message);
    }
    return {};
}

std::string settingText(const Settings& settings, std::string_view name)
{
    const auto* row = findRow(name);
    check(row != nullptr, "a setting that there is");
    return row->write(settings);
}

} // namespace lightcone::sim
