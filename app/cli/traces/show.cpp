#include "app/cli/arguments.h"
#include "app/cli/grammar/report_file.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/trace/formats/format.h"
#include "engine/trace/formats/text/event_line.h"

#include <iostream>
#include <limits>

namespace lightcone::cli {

int show(const Arguments& arguments)
{
    Options given("show");
    given.add()("where", options::value<std::string>(),
                "only events that match this query, such as kind == drop and to == n3")(
        "limit", options::value<std::uint64_t>(), "maximum number of events")(
        "json", "print the events in the JSON export format, one object per line");
    given.add()("node", options::value<std::string>(), "only the events of this node or client");
    addLogOptions(given);
    addScenarioOptions(given);
    ReportFile::addOption(given);
    given.addPositional("file");
    given.parse(arguments);
    ReportFile report(given, arguments);
    const auto recording = loadRunArgument(given);
    report.addRun(recording.trace->about());
    const auto& trace = recording.trace;
    const auto where = whereFilterOf(given, trace);
    const auto only = nodeNamedIn(given, trace->about());
    auto left =
        given.find<std::uint64_t>("limit").value_or(std::numeric_limits<std::uint64_t>::max());
    trace::formats::ExportRange excerpt;
    excerpt.trace = trace.get();
    excerpt.filter = [&](EventId id, const trace::Event& event) {
        return left > 0 && (!where || where(id, event)) && (!only || event.node == *only)
            && left-- > 0;
    };
    if (given.has("json")) {
        required(trace::formats::findFormat("json")->write(excerpt, std::cout));
        return report.finish(exitStatusOf(recording));
    }
    const trace::formats::EventTextFormatter formatter(trace->about());
    for (std::uint64_t number = 1; number <= trace->size() && left > 0; ++number) {
        if (excerpt.filter(EventId(number), (*trace)[EventId(number)])) {
            std::cout << trace::formats::eventLine(*trace, EventId(number), formatter) << '\n';
        }
    }
    return report.finish(exitStatusOf(recording));
}

} // namespace lightcone::cli
