#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/real/programs/follow/value_tree.h"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {

namespace {

using real::programs::ValueStep;

/// Returns the tree-drawing characters, such as "│  └─ ", that precede the step at `place`.
std::string branchesTo(const std::vector<ValueStep>& steps, std::size_t place)
{
    std::string lines;
    for (auto at = place; at != 0; at = steps[at].parent) {
        const bool more =
            std::any_of(steps.begin() + static_cast<std::ptrdiff_t>(at) + 1, steps.end(),
                        [&](const ValueStep& later) { return later.parent == steps[at].parent; });
        lines.insert(0, at == place ? (more ? "├─ " : "└─ ") : (more ? "│  " : "   "));
    }
    return lines;
}

void printValueTree(const real::programs::ValueTree& tree)
{
    constexpr std::size_t maxListed = 10;
    std::cout << tree.headline << '\n';
    for (std::size_t i = 0; i < tree.steps.size(); ++i) {
        const auto& step = tree.steps[i];
        std::cout << fmt::format("{}{}{}{} (#{}{})\n", branchesTo(tree.steps, i),
                                 step.status == ValueStep::Status::Bad ? "✗ " : "",
                                 step.guess ? "Inferred: " : "", step.text, step.event.value,
                                 step.annotation.starts_with('+') ? ", " + step.annotation : "");
    }
    if (!tree.evidence.empty()) {
        std::cout << tree.evidence << '\n';
    }
    if (tree.lost.size() > 1 && tree.ofCounter) {
        std::cout << fmt::format("This is finding {} of {}; --value selects another.\n",
                                 tree.subject, tree.lost.size());
    } else if (!tree.ofCounter && tree.lost != std::vector{tree.subject} && !tree.lost.empty()) {
        const std::span listed(tree.lost.data(), std::min(tree.lost.size(), maxListed));
        std::cout << fmt::format(
            "Values missing on some nodes: {}{}; --value selects one.\n", fmt::join(listed, ", "),
            tree.lost.size() > maxListed ? fmt::format(" and {} more", tree.lost.size() - maxListed)
                                         : "");
    }
}

boost::json::object jsonOfValueTree(const real::programs::ValueTree& tree)
{
    constexpr std::array states{"plain", "good", "late", "bad"};
    constexpr std::array ways{"came", "lost", "never"};
    boost::json::array steps;
    for (const auto& step : tree.steps) {
        steps.push_back(boost::json::object{
            {"parent", steps.empty() ? boost::json::value() : boost::json::value(step.parent)},
            {"label", step.label},
            {"text", step.text},
            {"event", step.event.value},
            {"state", states[static_cast<std::size_t>(step.status)]},
            {"way", ways[static_cast<std::size_t>(step.delivery)]},
            {"guess", step.guess}});
    }
    return {{"value", tree.subject},
            {"text", tree.headline},
            {"cause", tree.cause ? boost::json::value(*tree.cause) : boost::json::value()},
            {"steps", std::move(steps)},
            {"evidence", tree.evidence},
            {"lost", boost::json::array(tree.lost.begin(), tree.lost.end())}};
}

} // namespace

int followValue(const Arguments& arguments)
{
    Options given("follow");
    given.add()("value", options::value<std::int64_t>(),
                "the value to follow (default: the first lost value); for a counter, the number of "
                "a finding")("json", "print a JSON object");
    given.addPositional("file");
    given.parse(arguments);
    const auto recording = loadRunArgument(given);
    const auto& trace = *recording.trace;
    const auto story = required(real::programs::followValue(trace, EventId(trace.size()),
                                                            given.find<std::int64_t>("value")),
                                given.list("file").front());
    if (given.has("json")) {
        std::cout << prettyJson(jsonOfValueTree(story));
    } else {
        printValueTree(story);
    }
    return exitStatusOf(recording);
}

} // namespace lightcone::cli
