#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/language/plural.h"
#include "engine/trace/formats/text/event_line.h"
#include "engine/trace/hash.h"

#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

int replay(const Arguments& arguments)
{
    Options given("replay");
    given.add()("json", "print JSON: identical, events, and the first event that differs");
    addLogOptions(given);
    given.addPositional("file");
    given.parse(arguments);
    const auto recording = loadRunArgument(given);
    const auto compared =
        required(session::replay(recording, ProgressLine("replaying").progress()));
    warnOfFile(given.list("file").front(), compared.notice);
    const auto& again = compared.replayedTrace;
    const auto& first = compared.firstDifference;
    const bool identical = !first;
    const trace::formats::EventTextFormatter formatter(recording.trace->about());
    const auto line = [&](const trace::Trace& trace) {
        return first && first->value <= trace.size()
            ? trace::formats::eventLine(trace, *first, formatter)
            : "nothing";
    };
    if (given.has("json")) {
        boost::json::object object{
            {"identical", identical},
            {"events", recording.trace->size()},
            {"hash", fmt::format("{:016x}", trace::traceHash(*recording.trace))}};
        if (first) {
            object["firstDifference"] = first->value;
            object["recorded"] = line(*recording.trace);
            object["replayed"] = line(*again);
        }
        std::cout << prettyJson(object);
    } else if (identical) {
        std::cout << fmt::format("identical{}: {}, trace {:016x}\n",
                                 recording.damage ? " up to where the file is damaged" : "",
                                 language::counted(recording.trace->size(), "event"),
                                 trace::traceHash(*recording.trace));
    } else {
        std::cout << fmt::format("different from event #{} on\n  recorded: {}\n  replayed: {}\n",
                                 first->value, line(*recording.trace), line(*again));
        std::cout
            << "This build cannot fork the trace. 'export --to scenario' writes its scenario.\n";
    }
    return recording.damage ? exitBadInput : identical ? exitSuccess : exitFailed;
}

} // namespace lightcone::cli
