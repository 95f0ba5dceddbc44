#include "app/cli/programs/maelstrom_options.h"

#include "engine/describe/utf8.h"

#include <boost/json/serialize.hpp>

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {

namespace {

struct SettingOption
{
    const char* name;
    const char* setting;
    const char* help;
    const char* unit = "";
};

constexpr std::array settingOptions{
    SettingOption{"concurrency", "concurrency",
                  "total number of clients, such as 10, or 2n for two per node"},
    SettingOption{"nemesis-interval", "nemesisInterval",
                  "mean duration of a fault, and of the time between faults, in seconds (10)", "s"},
    SettingOption{"availability", "availability",
                  "total, or the fraction of operations that must succeed, such as 0.9"},
    SettingOption{"consistency-models", "consistencyModels",
                  "for transactions: comma-separated Elle models, such as read-committed or "
                  "strong-session-serializable (strict-serializable)"},
    SettingOption{"key-count", "keyCount",
                  "for kafka and transactions: number of keys in use at a time"},
    SettingOption{"max-txn-length", "maxTxnLength",
                  "maximum number of operations per transaction (4)"},
    SettingOption{"max-writes-per-key", "maxWritesPerKey",
                  "number of writes after which a key is replaced by a new one (16)"},
};

void logLine(bool json, std::string_view source, std::string_view line)
{
    line.remove_suffix(line.ends_with('\n') ? 1 : 0);
    std::cerr << (json ? boost::json::serialize(boost::json::object{
                             {"source", source}, {"message", describe::asUtf8(line)}})
                          + "\n"
                       : fmt::format("{}: {}\n", source, line));
}

} // namespace

options::value_semantic* repeatableSwitch()
{
    return new Repeatable<options::untyped_value>(true);
}

std::string workloadNames()
{
    std::string names;
    for (const auto& workload : real::programs::workloads()) {
        names += (names.empty() ? "" : ", ") + std::string(workload.name);
    }
    return names;
}

void addMaelstromOptions(Options& given)
{
    for (const auto& option : settingOptions) {
        given.add()(option.name, repeatableValue(), option.help);
    }
    given.add()("nemesis", options::value<std::vector<std::string>>(),
                "partition, kill or pause, with random targets and timing; separate several with "
                "commas, or repeat this flag")("log-stderr", repeatableSwitch(),
                                               "print what the nodes write to stderr")(
        "log-net-send", repeatableSwitch(), "print each message when it is sent")(
        "log-net-recv", repeatableSwitch(), "print each message when it arrives")(
        "logging-json", repeatableSwitch(), "print log lines as JSON");
}

void readMaelstromOptions(const Options& given, real::programs::ProgramSettings& settings)
{
    for (const auto& option : settingOptions) {
        if (const auto value = given.find(option.name)) {
            applyOption(settings, option.name, option.setting, withUnit(*value, option.unit));
        }
    }
    if (given.has("nemesis")) {
        applyOption(settings, "nemesis", "nemesis",
                    fmt::format("{}", fmt::join(given.list("nemesis"), ",")));
    }
}

void readLatencyDistribution(const Options& given, real::programs::ProgramSettings& settings)
{
    const auto spread = given.get<std::string>("latency-dist");
    if (spread != "constant" && spread != "uniform" && spread != "exponential") {
        refuse("expected --latency-dist constant, uniform or exponential, found '" + spread + "'");
    }
    auto& latency = settings.network.latency;
    if (spread != "constant" && latency.typical > Duration::zero()) {
        latency = spread == "uniform" ? sim::LatencyModel::uniform({}, 2 * latency.typical)
                                      : sim::LatencyModel::exponential(latency.typical);
    }
}

void applyOption(real::programs::ProgramSettings& settings, const std::string& option,
                 const std::string& setting, const std::string& value)
{
    if (const auto done = real::programs::applySetting(settings, setting, value); !done) {
        refuse("--" + option + ": " + done.error().message);
    }
}

std::string withUnit(const std::string& value, std::string_view unit)
{
    const bool plain =
        !value.empty() && value.find_first_not_of("0123456789.") == std::string::npos;
    return plain ? value + std::string(unit) : value;
}

real::programs::LineListener listenerOf(const Options& given)
{
    const bool json = given.has("logging-json");
    real::programs::LineListener listener;
    if (given.has("log-net-send")) {
        listener.sent = [json](std::string_view line) { logLine(json, "send", line); };
    }
    if (given.has("log-net-recv")) {
        listener.received = [json](std::string_view line) { logLine(json, "recv", line); };
    }
    if (given.has("log-stderr")) {
        listener.noted = [json](std::string_view node, std::string_view line) {
            logLine(json, node, line);
        };
    }
    return listener;
}

} // namespace lightcone::cli
