#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/logs.h"
#include "app/cli/nodes/load.h"
#include "app/cli/traces/episode_output.h"
#include "engine/episodes/finder.h"
#include "engine/episodes/wording.h"
#include "engine/session/runner/runner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {
namespace {

void printStory(const episodes::Story& story, const trace::About& about)
{
    for (const auto& episode : story.episodes) {
        std::cout << episodeText(episode, about);
    }
    const auto present = episodes::presentOf(story, about, {});
    if (!present.empty()) {
        const auto when = episodes::instantText(story.now, about);
        std::cout << fmt::format("\nAt the end{}{}: {}\n", when.empty() ? "" : ", at ", when,
                                 fmt::join(present, " "));
    }
}

boost::json::object storyJson(const std::string& file, const episodes::Story& story,
                              const trace::About& about)
{
    boost::json::array all;
    for (const auto& episode : story.episodes) {
        all.emplace_back(episodeJson(episode, about));
    }
    boost::json::array outages;
    for (const auto& outage : story.outages) {
        outages.emplace_back(boost::json::array{outage.from.time_since_epoch().count(),
                                                outage.to.time_since_epoch().count()});
    }
    return {{"file", file},
            {"protocol", about.card.id},
            {"events", story.last.value},
            {"nanoseconds", story.now.time_since_epoch().count()},
            {"episodes", std::move(all)},
            {"outages", std::move(outages)},
            {"present", presentJson(story, about)}};
}

} // namespace

int explain(const Words& arguments)
{
    Options given("explain");
    given.add()("json", "as JSON: an object");
    addLogOptions(given);
    given.words("file");
    given.read(arguments);
    const auto recording = withRightClocks(loadOne(given), given);
    const auto& trace = recording.trace;
    const auto story = episodes::storyOf(trace, recording.states, EventId(trace->size()),
                                         recording.run ? recording.run->now() : Instant{});
    if (given.has("json")) {
        std::cout << readable(storyJson(given.list("file").front(), story, trace->about()));
    } else {
        printStory(story, trace->about());
    }
    return statusOf(recording);
}

} // namespace lightcone::cli
