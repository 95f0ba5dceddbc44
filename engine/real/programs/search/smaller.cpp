#include "engine/core/ascii.h"
#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/verbs.h"
#include "engine/real/programs/search/run_schedule.h"

#include <algorithm>
#include <set>

namespace lightcone::real::programs {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t maxSpelledLines = 5000;
constexpr std::size_t maxShares = 64;

/// Returns a time that is long enough for a request and a few messages, even while parallel runs
/// are starting their programs.
Duration breathOf(const RunSchedule& schedule)
{
    return 800ms
        + 4 * std::chrono::ceil<std::chrono::milliseconds>(schedule.network.latency.typical);
}

/// Returns the fault that an `end` line ends, or the end of the lines if there is none.
template <class Lines>
auto faultEndedBy(const faults::actions::EndFault& end, Lines& lines)
{
    return std::ranges::find_if(lines, [&, left = end.number](const auto& each) mutable {
        return each.fault() == faultOf(end) && --left == 0;
    });
}

/// Removes the faults that later lines have ended. If a repair may have ended a fault only partly,
/// both lines are kept.
void dropRepairedFaults(std::vector<RunSchedule::Line>& faults)
{
    using faults::actions::Verb;
    std::vector<RunSchedule::Line> left;
    for (auto& line : faults) {
        const auto act = line.fault().value();
        if (const auto* end = std::get_if<faults::actions::EndFault>(&act)) {
            if (const auto fault = faultEndedBy(*end, left); fault != left.end()) {
                left.erase(fault);
            }
        } else if (act == scenario::parser::Act(faults::actions::LinkAction{Verb::Heal})) {
            std::erase_if(left, [](const auto& each) {
                const auto verb = verbOf(each.fault().value());
                return verb == Verb::Heal || cardOf(verb).inverse == Verb::Heal;
            });
        } else if (std::holds_alternative<scenario::parser::NodeAction>(act) && line.endsFault()) {
            std::erase_if(left,
                          [&](const auto& each) { return repairOf(each.fault().value()) == act; });
        } else {
            left.push_back(std::move(line));
        }
    }
    faults = std::move(left);
}

/// Removes the `end` lines whose faults are not in the schedule, because such a line fails.
void dropUnmatchedEnds(std::vector<RunSchedule::Line>& lines)
{
    std::vector<RunSchedule::Line> active;
    std::vector<RunSchedule::Line> kept;
    for (auto& line : lines) {
        const auto act = line.fault();
        if (const auto* end = act ? std::get_if<faults::actions::EndFault>(&*act) : nullptr) {
            const auto fault = faultEndedBy(*end, active);
            if (fault == active.end()) {
                continue;
            }
            active.erase(fault);
        } else if (act && !line.endsFault()) {
            active.push_back(line);
        }
        kept.push_back(std::move(line));
    }
    lines = std::move(kept);
}

/// Returns the part of a schedule between two times. Faults that are still active at `from` are
/// injected at the start of the excerpt.
template <class Wanted>
RunSchedule excerptOf(const RunSchedule& whole, Duration from, Duration until,
                      const Wanted& requested)
{
    auto part = whole;
    from = std::chrono::floor<std::chrono::milliseconds>(std::clamp(from, 0ns, whole.end));
    part.end =
        std::chrono::ceil<std::chrono::milliseconds>(std::clamp(until, from, whole.end) - from);
    part.lines.clear();
    for (const auto& line : whole.lines) {
        if (!line.to && line.at < from) {
            part.lines.push_back({{}, line.text});
        }
    }
    dropRepairedFaults(part.lines);
    for (const auto& line : whole.lines) {
        if (line.at >= from && line.at - from <= part.end && (!line.to || requested(line))) {
            part.lines.push_back({line.at - from, line.text, line.to});
        }
    }
    return part;
}

/// Returns the fault's text with the kept nodes renumbered, or nullopt if it needs a removed node.
std::optional<std::string> faultAmong(const RunSchedule::Line& fault, std::uint32_t nodes,
                                      const std::map<NodeId, NodeId>& kept,
                                      const ProgramNames& names)
{
    const auto& words = fault.text;
    const bool isPartition =
        std::holds_alternative<scenario::parser::Partition>(fault.fault().value());
    const auto isWord = ascii::isAlnum;
    std::string renamed;
    for (auto at = words.begin(); at != words.end();) {
        const auto end = isWord(*at) ? std::find_if_not(at, words.end(), isWord) : at + 1;
        const std::string word(at, end);
        const auto node = names.find(word, nodes);
        if (node && !kept.contains(*node) && !isPartition) {
            return std::nullopt;
        }
        renamed += !node ? word : kept.contains(*node) ? names.nameOf(kept.at(*node)) : "";
        at = end;
    }
    for (const auto& [from, to] : {std::pair{"  ", " "}, {"{ ", "{"}, {" }", "}"}, {" {}", ""}}) {
        for (auto at = renamed.find(from); isPartition && at != std::string::npos;
             at = renamed.find(from)) {
            renamed.replace(at, std::string_view(from).size(), to);
        }
    }
    return renamed != "partition" ? std::optional(renamed) : std::nullopt;
}

/// Returns the schedule reduced to `nodes`. Requests to removed nodes go to the first of `nodes`.
RunSchedule amongNodes(const RunSchedule& whole, const std::vector<NodeId>& nodes,
                       const ProgramNames& names)
{
    std::map<NodeId, NodeId> kept;
    for (const auto node : std::set(nodes.begin(), nodes.end())) {
        kept.emplace(node, NodeId(static_cast<std::uint32_t>(kept.size() + 1)));
    }
    auto part = whole;
    part.nodes = static_cast<std::uint32_t>(kept.size());
    part.lines.clear();
    for (const auto& line : whole.lines) {
        if (line.to) {
            part.lines.push_back(
                {line.at, line.text, kept.at(kept.contains(line.to) ? line.to : nodes.front())});
        } else if (auto fault = faultAmong(line, whole.nodes, kept, names)) {
            part.lines.push_back({line.at, std::move(*fault)});
        }
    }
    return part;
}

/// Appends a copy of `whole` without the lines whose index satisfies `goes`, if any line does.
template <class Goes>
void addWithout(std::vector<RunSchedule>& schedules, const RunSchedule& whole, const Goes& goes)
{
    auto part = whole;
    part.lines.clear();
    for (std::size_t i = 0; i < whole.lines.size(); ++i) {
        if (!goes(i)) {
            part.lines.push_back(whole.lines[i]);
        }
    }
    if (part.lines.size() < whole.lines.size()) {
        dropUnmatchedEnds(part.lines);
        schedules.push_back(std::move(part));
    }
}

} // namespace

RunSchedule withLastFaultsKept(RunSchedule schedule)
{
    auto& lines = schedule.lines;
    while (!lines.empty() && lines.back().endsFault() && lines.back().at >= schedule.end) {
        lines.pop_back();
    }
    if (!lines.empty()) {
        schedule.end = std::max(schedule.end, lines.back().at + breathOf(schedule));
    }
    return schedule;
}

std::vector<RunSchedule> aroundFailure(const RunSchedule& whole, const FailureSignature& failure)
{
    const auto breath = breathOf(whole);
    const auto at = std::min(failure.at, whole.end);
    std::vector<RunSchedule> schedules;
    if (failure.request) {
        const auto isIt = [&](const RunSchedule::Line& line) {
            return line.text == failure.request;
        };
        schedules.push_back(excerptOf(whole, at, at + breath, isIt));
        schedules.push_back(excerptOf(whole, at, at + 10 * breath, isIt));
    }
    const auto any = [](const RunSchedule::Line&) { return true; };
    for (const auto around : {breath / 80, breath / 4, breath}) {
        schedules.push_back(excerptOf(whole, at - around, at + std::max(around, breath / 16), any));
    }
    schedules.push_back(excerptOf(whole, {}, at + breath, any));
    std::erase_if(schedules,
                  [](const RunSchedule& each) { return each.lines.size() > maxSpelledLines; });
    return schedules;
}

std::vector<RunSchedule> withFewerNodes(const RunSchedule& whole, const FailureSignature& failure,
                                        const ProgramNames& names)
{
    std::vector<NodeId> order;
    const auto add = [&](NodeId node) {
        if (node && node.value <= whole.nodes && !std::ranges::contains(order, node)) {
            order.push_back(node);
        }
    };
    std::ranges::for_each(failure.nodes, add);
    for (const auto& line : whole.lines) {
        add(line.to);
    }
    for (std::uint32_t i = 1; i <= whole.nodes; ++i) {
        add(NodeId(i));
    }
    std::vector<RunSchedule> schedules;
    for (const auto count : std::set{1U, 2U, 3U, 4U, whole.nodes / 2, whole.nodes * 3 / 4}) {
        if (count >= 1 && count < whole.nodes) {
            schedules.push_back(amongNodes(whole, {order.begin(), order.begin() + count}, names));
        }
    }
    constexpr std::size_t maxSingles = 8;
    for (std::size_t i = 1; order.size() > 1 && i <= std::min(order.size(), maxSingles); ++i) {
        auto others = order;
        others.erase(others.end() - static_cast<std::ptrdiff_t>(i));
        schedules.push_back(amongNodes(whole, others, names));
    }
    return schedules;
}

std::vector<RunSchedule> withFewerLines(const RunSchedule& whole)
{
    const auto& lines = whole.lines;
    std::vector<RunSchedule> schedules;
    addWithout(schedules, whole, [&](std::size_t i) { return !lines[i].to; });
    addWithout(schedules, whole, [&](std::size_t i) { return lines[i].text == "read"; });
    if (whole.rate >= 2) {
        schedules.push_back(whole);
        schedules.back().rate /= 2;
    }
    std::vector<std::size_t> ranks; // each line's index among the requests or among the faults
    std::array<std::size_t, 2> counts{};
    for (const auto& line : lines) {
        ranks.push_back(counts[line.to ? 0 : 1]++);
    }
    for (std::size_t parts = 2; parts <= maxShares; parts *= 2) {
        for (const bool requests : {true, false}) {
            const auto count = counts[requests ? 0 : 1];
            for (std::size_t part = 0; part < parts && parts < 2 * count; ++part) {
                addWithout(schedules, whole, [&](std::size_t i) {
                    return static_cast<bool>(lines[i].to) == requests
                        && ranks[i] * parts / count == part;
                });
            }
        }
    }
    return schedules;
}

std::vector<RunSchedule> withCalmerNetwork(const RunSchedule& whole,
                                           const FailureSignature& failure)
{
    std::vector<RunSchedule> schedules;
    for (const auto chance :
         {&sim::LinkModel::loss, &sim::LinkModel::duplicate, &sim::LinkModel::reorder}) {
        if (whole.network.*chance > 0) {
            schedules.push_back(whole);
            schedules.back().network.*chance = 0;
        }
    }
    // Replace random loss with a rule that drops the decisive message in every run.
    if (failure.loss
        && !std::ranges::contains(whole.lines, *failure.loss, &RunSchedule::Line::text)) {
        auto& certain = schedules.emplace_back(whole);
        certain.network.loss = 0;
        certain.lines.insert(certain.lines.begin(), {{}, *failure.loss});
    }
    return schedules;
}

std::vector<RunSchedule> withLessTime(const RunSchedule& whole)
{
    const auto breath = breathOf(whole);
    std::vector<RunSchedule> schedules;
    if (whole.rate > 0) {
        for (const int share : {8, 4, 2}) {
            if (whole.end / share >= breath / 4) {
                schedules.push_back(
                    excerptOf(whole, {}, whole.end / share, [](const auto&) { return true; }));
            }
        }
        return schedules;
    }
    for (const auto longestGap : {breath, 4 * breath, 16 * breath}) {
        auto brisk = whole;
        Duration before{};
        Duration cut = whole.lines.empty() ? 0ns : whole.lines.front().at;
        for (auto& line : brisk.lines) {
            cut += &line == brisk.lines.data() ? 0ns : std::max(line.at - before - longestGap, 0ns);
            before = line.at;
            line.at -= cut;
        }
        brisk.end = std::min(whole.end, before + longestGap) - cut;
        if (brisk.end < whole.end) {
            schedules.push_back(std::move(brisk));
        }
    }
    return schedules;
}

} // namespace lightcone::real::programs
