#include "engine/session/load_limit.h"

#include "engine/core/control_groups.h"
#include "engine/scenario/parser/workload.h"
#include "engine/session/native/memory_limit.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <vector>

namespace lightcone::session {
namespace {

/// A lower bound for the memory of one request. Even a request that only waits for a free client
/// takes about 600 bytes.
constexpr std::uint64_t minBytesPerRequest = 256;

/// Floating-point seconds, because the sum of a scenario's times can overflow a Duration.
using LoadSeconds = std::chrono::duration<double>;

/// A load whose requests arrive regardless of responses.
struct OpenLoadSpan
{
    const scenario::parser::Setting* rateSetting = nullptr;
    double rate = 0;
    LoadSeconds maxTime = LoadSeconds::max(); ///< from `duration=`
    LoadSeconds minTime{}; ///< how long the load is certain to run
};

std::optional<OpenLoadSpan> openLoadSpanOf(const scenario::parser::Load& load)
{
    OpenLoadSpan span;
    bool isOpen = false;
    for (const auto& setting : load.settings) {
        if (setting.key == "loop") {
            isOpen = setting.value == "open";
        } else if (setting.key == "rate") {
            const auto rate = scenario::parser::parseRate(setting.value);
            span.rateSetting = &setting;
            span.rate = rate ? *rate : 0;
        } else if (setting.key == "duration") {
            const auto time = parseDuration(setting.value);
            span.maxTime = time ? *time : Duration::zero();
        }
    }
    return isOpen && span.rate > 0 ? std::optional(span) : std::nullopt;
}

std::vector<OpenLoadSpan> openLoadSpansOf(const scenario::parser::Scenario& written)
{
    using namespace scenario::parser;
    const auto isIntervention = [](const Line& line) {
        return line.when && line.when->kind == LineTiming::Kind::Event;
    };
    std::vector<OpenLoadSpan> spans;
    if (std::ranges::any_of(written.lines, isIntervention)) {
        return spans; // an intervention can end a load at any time
    }
    bool isSending = false;
    bool knowsTime = true;
    LoadSeconds now{};
    const auto pass = [&](LoadSeconds time) {
        now += time;
        if (isSending) {
            spans.back().minTime = std::min(spans.back().minTime + time, spans.back().maxTime);
        }
    };
    for (const auto& line : written.lines) {
        if (line.when && line.when->kind == LineTiming::Kind::After) {
            pass(line.when->time);
        } else if (line.when && knowsTime && line.when->time > now) {
            pass(line.when->time - now);
        }
        if (const auto* run = std::get_if<RunFor>(&line.statement)) {
            pass(run->time);
        } else if (std::holds_alternative<Until>(line.statement)) {
            knowsTime = false;
        } else if (std::holds_alternative<Stop>(line.statement)) {
            break;
        } else if (const auto* load = std::get_if<Load>(std::get_if<Act>(&line.statement))) {
            const auto span = openLoadSpanOf(*load); // each load replaces the previous load
            isSending = span.has_value();
            if (span) {
                spans.push_back(*span);
            }
        }
    }
    return spans;
}

Result<void> checkSpansFit(const std::vector<OpenLoadSpan>& spans, std::uint64_t memory,
                           const std::string& file)
{
    const auto maxRequests = memory / minBytesPerRequest;
    double requests = 0;
    for (const auto& span : spans) {
        requests += span.rate * span.minTime.count();
        if (requests > static_cast<double>(maxRequests)) {
            auto error = scenario::parser::failAt(
                span.rateSetting->valuePosition,
                fmt::format("the run would have about {:.0f} requests, but at most {} fit into the "
                            "{} MiB of memory that this process may use: expected a lower rate or "
                            "a shorter run",
                            requests, maxRequests, memory >> 20U));
            error.file = file;
            return error;
        }
    }
    return {};
}

} // namespace

Result<void> checkLoadsFit(const scenario::parser::Scenario& written, std::uint64_t memory)
{
    return checkSpansFit(openLoadSpansOf(written), memory, written.file);
}

Result<void> checkLoadsFit(const scenario::parser::Scenario& written)
{
    const auto spans = openLoadSpansOf(written);
    const auto left = spans.empty() ? std::nullopt : memoryLeft();
    if (!left) {
        return {};
    }
    // The allocator has reserved memory in advance, which the run can still use.
    const auto reserved = numberAfter("/proc/self/status", "VmSize:").value_or(0);
    return checkSpansFit(spans, *left + reserved, written.file);
}

} // namespace lightcone::session
