#include "app/cli/arguments.h"
#include "app/cli/grammar/report_file.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/describe/described.h"
#include "engine/describe/json.h"
#include "engine/describe/text.h"

#include <iostream>
#include <optional>

namespace lightcone::cli {

namespace {

boost::json::object toJson(const trace::NodeState& node, const trace::RunInfo& about)
{
    const auto names = about.names();
    boost::json::array timers;
    for (const auto& timer : node.timers) {
        timers.push_back(boost::json::object{{"name", timer.name},
                                             {"about", timer.about},
                                             {"due", timer.due.time_since_epoch().count()}});
    }
    boost::json::object object{{"node", about.nameOf(node.id)},
                               {"life", describe::nameOf(node.life)}};
    object["state"] = node.state.exists() ? describe::toJson(node.state, names) : nullptr;
    object["timers"] = std::move(timers);
    object["unsyncedWrites"] = node.unsyncedWrites;
    object["disk"] = node.disk;
    return object;
}

void print(const trace::NodeState& node, const trace::RunInfo& about)
{
    const auto names = about.names();
    std::cout << about.nameOf(node.id) << "  " << describe::nameOf(node.life)
              << (node.disk.empty() ? "" : "  disk " + node.disk) << '\n';
    if (node.state.exists()) {
        const auto& fields = node.state.shape()->fields;
        for (std::size_t i = 0; i < fields.size() && i < node.state.children().size(); ++i) {
            std::cout << "  " << fields[i].name << ' '
                      << describe::toText(node.state.children()[i], names) << '\n';
        }
    }
    for (const auto& timer : node.timers) {
        std::cout << "  timer " << timer.name << " due " << toText(timer.due) << '\n';
    }
}

} // namespace

int state(const Arguments& arguments)
{
    Options given("state");
    given.add()("at", options::value<std::string>(),
                "an event number (0: before the first event), or a time such as 200ms")(
        "node", options::value<std::string>(),
        "only this node")("json", "print a JSON array with one object per node");
    addLogOptions(given);
    addScenarioOptions(given);
    ReportFile::addOption(given);
    given.addPositional("file");
    given.parse(arguments);
    ReportFile report(given, arguments);
    if (!given.has("at")) {
        refuse("expected --at EVENT or --at TIME");
    }
    const auto recording = loadRunArgument(given);
    report.addRun(recording.trace->about());
    const auto& about = recording.trace->about();
    const auto at = eventOf(given, "at", *recording.trace);
    if (recording.states == nullptr) {
        refuse("the file contains no states, and this build does not know its protocol");
    }
    const auto only = nodeNamedIn(given, about);
    boost::json::array rows;
    const auto cluster = recording.states->at(at);
    for (const auto& node : cluster.nodes) {
        if (only && node.id != *only) {
            continue;
        }
        if (given.has("json")) {
            rows.push_back(toJson(node, about));
        } else {
            print(node, about);
        }
    }
    if (given.has("json")) {
        std::cout << prettyJson(rows);
    }
    return report.finish(exitStatusOf(recording));
}

} // namespace lightcone::cli
