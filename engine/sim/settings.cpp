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
struct Row
{
    std::string_view name;
    std::string_view text;
    std::function<Result<void>(Settings&, std::string_view)> read;
    std::function<std::string(const Settings&)> write;
};

template <class T>
Row wholeNumber(std::string_view name, std::string_view text, T Settings::*member, T least, T most)
{
    return {name, text,
            [=](Settings& settings, std::string_view words) -> Result<void> {
                T number{};
                const auto* end = words.data() + words.size();
                const auto read = std::from_chars(words.data(), end, number);
                if (words.empty() || read.ec != std::errc{} || read.ptr != end || number < least
                    || number > most) {
                    return fail(fmt::format("expected a whole number from {} to {}, found '{}'",
                                            least, most, words));
                }
                settings.*member = number;
                return {};
            },
            [=](const Settings& settings) { return std::to_string(settings.*member); }};
}

template <class T, class Parse, class Write>
Row parsed(std::string_view name, std::string_view text, T Settings::*member, Parse parse,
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

Row chance(std::string_view name, std::string_view text, double Settings::*member)
{
    return parsed(name, text, member, parseChance, chanceText);
}

Row time(std::string_view name, std::string_view text, Duration Settings::*member)
{
    return parsed(name, text, member, faults::network::readTime,
                  [](Duration duration) { return toScenarioText(duration); });
}

Row latency(std::string_view name, std::string_view text, LatencyModel Settings::*member)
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

const std::vector<Row>& rows()
{
    static const std::vector<Row> all{
        wholeNumber<std::uint64_t>("seed",
                                   "Where all chance comes from: the same seed, the same run.",
                                   &Settings::seed, 0, std::numeric_limits<std::uint64_t>::max()),
        wholeNumber<std::uint32_t>("clients", "How many clients there are, from 1 to 1000.",
                                   &Settings::clients, 1, 1000),
        latency("latency",
                "How long a message travels: 5ms, 1ms..5ms (uniform), 'exp 3ms' (exponential with "
                "that mean) or 'long 2ms 1.2' (log-normal with that median and tail).",
                &Settings::latency),
        chance("loss", "The chance that a message is lost, from 0 to 1 or in percent.",
               &Settings::loss),
        chance("duplicate", "The chance that a message arrives twice, from 0 to 1 or in percent.",
               &Settings::duplicate),
        chance("reorder",
               "The chance that a message may be overtaken by later ones of its link, from 0 to 1 "
               "or in percent; the others keep their order.",
               &Settings::reorder),
        time("reorderBy", "By how much at most a message that may be overtaken comes later.",
             &Settings::reorderBy),
        latency("sync", "How long a disk takes to make what was written durable; as latency.",
                &Settings::sync),
        time("flush", "How long a disk is idle before it makes lazy writes durable by itself.",
             &Settings::flush),
        time("clientTimeout", "How long a client waits for one node's answer.",
             &Settings::clientTimeout),
        time(
            "clientBackOff",
            "How long a client pauses before it tries again; doubles from try to try up to 320 ms.",
            &Settings::clientBackOff),
        time("clientPatience", "How long a client tries before it gives up, the outcome unknown.",
             &Settings::clientPatience),
        parsed("retryRefused", "Whether a client tries again what a node refused.",
               &Settings::retryRefused, readFlag,
               [](bool flag) { return std::string(flag ? "true" : "false"); }),
        parsed("bandwidth",
               "How fast each direction of a link carries bytes: 500kB/s, 10Mbit/s or unlimited. "
               "A message waits for those before it.",
               &Settings::bandwidth, parseBandwidth, bandwidthText),
        parsed(
            "geography",
            "Where nodes and clients stand: oneSite, threeZones, twoRegions, threeContinents, or "
            "the words of a regions line.",
            &Settings::geography,
            [](std::string_view words) {
                return Result<std::string>(boost::system::in_place_value, words);
            },
            [](const std::string& words) { return words.empty() ? "oneSite" : words; }),
        time("cpuTime",
             "How long a node's processor takes for each message or timer. The others wait "
             "meanwhile.",
             &Settings::cpuTime),
        wholeNumber<std::uint32_t>("cpuQueue",
                                   "How many messages and timers can wait for a node's processor. "
                                   "Further messages are dropped.",
                                   &Settings::cpuQueue, 1, 1'000'000),
        parsed("nodeBandwidth",
               "How fast a node sends on all its links together: 500kB/s, 10Mbit/s or unlimited.",
               &Settings::nodeBandwidth, parseBandwidth, bandwidthText),
    };
    return all;
}

const Row* findRow(std::string_view name)
{
    const auto& all = rows();
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const Row& row) { return row.name == name; });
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
