#include "engine/describe/json.h"

#include "engine/describe/printable.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/formats/writers.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "engine/trace/time_of_day.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

namespace lightcone::trace::formats {

namespace {

namespace json = boost::json;

json::object aboutOf(const RunInfo& about, const EventTextFormatter& formatter)
{
    json::array members;
    for (const auto& member : about.members) {
        members.push_back(json::object{{"number", member.id.value},
                                       {"name", member.name},
                                       {"role", member.role},
                                       {"tier", member.tier},
                                       {"takesRequests", member.takesRequests},
                                       {"spare", member.spare}});
    }
    json::array clients;
    for (const auto& client : about.clients) {
        clients.emplace_back(client);
    }
    json::object object{{"protocol", about.card.id},
                        {"title", about.card.title},
                        {"origin", about.origin},
                        // Many JSON readers keep only 53 bits of a number; a seed has 64.
                        {"seed", std::to_string(about.seed)},
                        {"scenario", about.scenario},
                        {"members", std::move(members)},
                        {"clients", std::move(clients)}};
    object["parameters"] = about.parameters.exists()
        ? describe::toJson(about.parameters, formatter.names())
        : json::value(nullptr);
    return object;
}

json::object eventOf(EventId id, const Event& event, const EventTextFormatter& formatter)
{
    json::object object{{"event", id.value},
                        {"at", event.at.time_since_epoch().count()},
                        {"kind", kindName(event.kind)}};
    const auto put = [&](json::string_view key, std::string text) {
        if (!text.empty()) {
            object[key] = std::move(text);
        }
    };
    put("node", event.node ? formatter.name(event.node) : std::string{});
    put("peer", event.peer ? formatter.name(event.peer) : std::string{});
    if (event.cause) {
        object["cause"] = event.cause.value;
    }
    put("detail", formatter.detail(event));
    put("request", formatter.request(event));
    put(event.kind == Kind::Timer ? "timer" : "invariant", formatter.tag(event));
    if (event.payload) {
        object["what"] = json::string(event.payload->name());
        object["payload"] = describe::toJson(event.payload->describe(), formatter.names());
    }
    return object;
}

} // namespace

Result<void> writeJson(const ExportRange& asked, std::ostream& out)
{
    const auto excerpt = clampedToTrace(asked);
    const auto& about = excerpt.trace->about();
    const EventTextFormatter formatter(about);
    out << "{\"format\":\"lightcone\",\"version\":1,\n\"about\":"
        << describe::printable(json::serialize(aboutOf(about, formatter))) << ",\n\"events\":[";
    bool first = true;
    const auto beginning = startTimeOf(*excerpt.trace);
    auto written = forEachExported(excerpt, out, [&](EventId id, const Event& event) {
        auto object = eventOf(id, event, formatter);
        if (isCauseGuessed(*excerpt.trace, id)) {
            object["causeIsGuess"] = true;
        }
        if (isInferred(*excerpt.trace, id)) {
            object["inferred"] = true;
        }
        if (const auto time = timeOfDay(beginning, event.at)) {
            object["timeOfDay"] = toIso(*time);
        }
        out << (first ? "\n" : ",\n") << describe::printable(json::serialize(object));
        first = false;
    });
    out << "\n]}\n";
    return written;
}

} // namespace lightcone::trace::formats
