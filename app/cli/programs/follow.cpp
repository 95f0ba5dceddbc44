#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/real/programs/follow/story.h"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {

namespace {

using real::programs::StoryStep;

/// The lines of the tree that lead to a step.
std::string branchesTo(const std::vector<StoryStep>& steps, std::size_t place)
{
    std::string lines;
    for (auto at = place; at != 0; at = steps[at].parent) {
        const bool more =
            std::any_of(steps.begin() + static_cast<std::ptrdiff_t>(at) + 1, steps.end(),
                        [&](const StoryStep& later) { return later.parent == steps[at].parent; });
        lines.insert(0, at == place ? (more ? "├─ " : "└─ ") : (more ? "│  " : "   "));
    }
    return lines;
}

void printStory(const real::programs::Story& story)
{
    constexpr std::size_t maxListed = 10;
    std::cout << story.headline << '\n';
    for (std::size_t i = 0; i < story.steps.size(); ++i) {
        const auto& step = story.steps[i];
        std::cout << fmt::format("{}{}{}{} (#{}{})\n", branchesTo(story.steps, i),
                                 step.is == StoryStep::Is::Bad ? "✗ " : "",
                                 step.guess ? "Inferred: " : "", step.text, step.event.value,
                                 step.aside.starts_with('+') ? ", " + step.aside : "");
    }
    if (!story.evidence.empty()) {
        std::cout << story.evidence << '\n';
    }
    if (story.lost.size() > 1 && story.ofCounter) {
        std::cout << fmt::format("This is finding {} of {}; --value selects another.\n",
                                 story.subject, story.lost.size());
    } else if (!story.ofCounter && story.lost != std::vector{story.subject}
               && !story.lost.empty()) {
        const std::span listed(story.lost.data(), std::min(story.lost.size(), maxListed));
        std::cout << fmt::format("Values missing on some nodes: {}{}; --value selects one.\n",
                                 fmt::join(listed, ", "),
                                 story.lost.size() > maxListed
                                     ? fmt::format(" and {} more", story.lost.size() - maxListed)
                                     : "");
    }
}

boost::json::object jsonOfStory(const real::programs::Story& story)
{
    constexpr std::array states{"plain", "good", "late", "bad"};
    constexpr std::array ways{"came", "lost", "never"};
    boost::json::array steps;
    for (const auto& step : story.steps) {
        steps.push_back(boost::json::object{
            {"parent", steps.empty() ? boost::json::value() : boost::json::value(step.parent)},
            {"label", step.label},
            {"text", step.text},
            {"event", step.event.value},
            {"state", states[static_cast<std::size_t>(step.is)]},
            {"way", ways[static_cast<std::size_t>(step.way)]},
            {"guess", step.guess}});
    }
    return {{"value", story.subject},
            {"text", story.headline},
            {"cause", story.cause ? boost::json::value(*story.cause) : boost::json::value()},
            {"steps", std::move(steps)},
            {"evidence", story.evidence},
            {"lost", boost::json::array(story.lost.begin(), story.lost.end())}};
}

} // namespace

int followValue(const Words& arguments)
{
    Options given("follow");
    given.add()("value", options::value<std::int64_t>(),
                "the value to follow (default: the first lost value); for a counter, the number of "
                "a finding")("json", "print a JSON object");
    given.word("file");
    given.read(arguments);
    const auto recording = loadOne(given);
    const auto& trace = *recording.trace;
    const auto story = required(
        real::programs::follow(trace, EventId(trace.size()), given.find<std::int64_t>("value")),
        given.list("file").front());
    if (given.has("json")) {
        std::cout << readable(jsonOfStory(story));
    } else {
        printStory(story);
    }
    return statusOf(recording);
}

} // namespace lightcone::cli
