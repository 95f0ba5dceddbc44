#include "app/cli/arguments.h"
#include "app/cli/grammar/report_file.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/analysis/query/moment.h"
#include "engine/trace/formats/text/event_line.h"
#include "engine/trace/formats/text/event_text_formatter.h"

#include <iostream>

namespace lightcone::cli {

namespace {

Result<std::optional<EventId>> momentOf(const Options& given, const session::Recording& recording)
{
    const auto& trace = *recording.trace;
    const auto question = required(analysis::query::Query::parse(
        given.list("query").front(),
        analysis::query::QueryContext::forRun(trace.about(), analysis::query::Scope::Both)));
    const analysis::query::RecordedRun past{recording.trace, recording.states.get(),
                                            EventId(trace.size())};
    if (given.has("before")) {
        return findPreviousMatch(question, past,
                                 eventOf(given, "before", trace, TimeRounding::FirstFrom));
    }
    return findNextMatch(question, past,
                         given.has("after") ? eventOf(given, "after", trace) : EventId{});
}

} // namespace

int when(const Arguments& arguments)
{
    Options given("when");
    given.add()("after", options::value<std::string>(), "the next moment after this event or time")(
        "before", options::value<std::string>(),
        "the last moment before this event or time")("json", "print JSON: event and time, or null");
    addLogOptions(given);
    addScenarioOptions(given);
    ReportFile::addOption(given);
    given.addPositional("file");
    given.addPositional("query");
    given.parse(arguments);
    ReportFile report(given, arguments);
    if (!given.has("query") || (given.has("after") && given.has("before"))) {
        refuse("expected FILE QUERY, and at most one of --after and --before");
    }
    const auto recording = loadRunArgument(given);
    report.addRun(recording.trace->about());
    const auto moment = required(momentOf(given, recording));
    const auto& trace = *recording.trace;
    if (given.has("json")) {
        std::cout << prettyJson(
            moment ? boost::json::value{{"event", moment->value},
                                        {"at", trace[*moment].at.time_since_epoch().count()}}
                   : boost::json::value(nullptr));
    } else if (moment) {
        std::cout << trace::formats::eventLine(trace, *moment,
                                               trace::formats::EventTextFormatter(trace.about()))
                  << '\n';
    } else {
        std::cout << "never\n";
    }
    return report.finish(recording.damage ? exitBadInput : moment ? exitSuccess : exitFailed);
}

} // namespace lightcone::cli
