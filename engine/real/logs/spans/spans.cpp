#include "engine/real/logs/spans/spans.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/json/json_files.h"
#include "engine/real/logs/members/format_scanner.h"
#include "engine/real/logs/spans/span.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace lightcone::real::logs {

namespace {

constexpr Duration spanMicrosecond = std::chrono::microseconds(1);

/// Collects the spans of one document. A span that is truncated or lacks an id goes to `unread`.
struct DocumentSpans
{
    std::uint32_t input = 0;
    std::vector<TracedSpan>& spans;
    std::vector<Json>& unread;

    void add(Json json, TracedSpan span)
    {
        span.location = {input, json.line()};
        if (!json.isComplete() || span.id.empty() || span.trace.empty()) {
            unread.push_back(json);
        } else {
            spans.push_back(std::move(span));
        }
    }
};

/// Normalises an id. A hexadecimal id is converted to lower case and loses its leading zeros. A
/// Base64 id stays unchanged.
std::string spanIdOf(Json json)
{
    auto id = json.text();
    if (std::ranges::all_of(id, ascii::isHexDigit)) {
        std::ranges::transform(id, id.begin(), ascii::toLower);
        id.erase(0, id.find_first_not_of('0'));
    }
    return id;
}

Json eitherMember(Json json, std::string_view one, std::string_view other)
{
    return json[one] ? json[one] : json[other];
}

/// Parses a span kind such as "CLIENT", "client", "SPAN_KIND_CLIENT" or OpenTelemetry's enum value
/// "3".
TracedSpan::Kind spanKindOf(std::string_view word)
{
    using enum TracedSpan::Kind;
    takePrefix(word, "SPAN_KIND_");
    const auto is = [&](auto... names) { return ((word == names) || ...); };
    return is("2", "SERVER", "server")    ? Server
        : is("3", "CLIENT", "client")     ? Client
        : is("4", "PRODUCER", "producer") ? Producer
        : is("5", "CONSUMER", "consumer") ? Consumer
                                          : Internal;
}

std::optional<Timestamp> spanStampOf(Json json, Duration unit)
{
    return json.number() == 0U ? std::nullopt : parseTimestamp(json.raw(), unit);
}

std::optional<Duration> spanLengthOf(Json json)
{
    const auto stamp = parseTimestamp(json.raw(), spanMicrosecond);
    return stamp ? std::optional(stamp->time) : std::nullopt;
}

/// Returns the value for `key` in a list of {key, value} objects, in the format of OpenTelemetry or
/// Jaeger.
Json spanAttribute(Json list, std::string_view key)
{
    for (const auto each : list) {
        if (each["key"].raw() == key) {
            const auto value = each["value"] ? each["value"] : eitherMember(each, "vStr", "vBool");
            return value.isObject() && value.begin() != value.end() ? *value.begin() : value;
        }
    }
    return {};
}

std::string remoteOfSpan(Json attributes)
{
    // OpenTelemetry has renamed "peer.service" and "db.system". The old and new keys are both in
    // use.
    for (const auto* key :
         {"service.peer.name", "peer.service", "db.system.name", "db.system", "messaging.system"}) {
        if (const auto found = spanAttribute(attributes, key)) {
            return found.text();
        }
    }
    return {};
}

TracedSpan openTelemetrySpanOf(Json json, const std::string& service)
{
    const auto code = json["status"]["code"].raw();
    TracedSpan span{.trace = spanIdOf(eitherMember(json, "traceId", "trace_id")),
                    .id = spanIdOf(eitherMember(json, "spanId", "span_id")),
                    .parent = spanIdOf(eitherMember(json, "parentSpanId", "parent_span_id")),
                    .service = service,
                    .name = json["name"].text(),
                    .remote = remoteOfSpan(json["attributes"]),
                    .kind = spanKindOf(json["kind"].raw()),
                    .start =
                        spanStampOf(eitherMember(json, "startTimeUnixNano", "start_time_unix_nano"),
                                    Duration(1)),
                    .failed = code == "2" || code == "STATUS_CODE_ERROR",
                    .reason = json["status"]["message"].text()};
    const auto end =
        spanStampOf(eitherMember(json, "endTimeUnixNano", "end_time_unix_nano"), Duration(1));
    if (span.start && end && end->time >= span.start->time) {
        span.length = end->time - span.start->time;
    }
    for (const auto link : json["links"]) {
        if (span.parent.empty() && spanIdOf(link["traceId"]) == span.trace) {
            span.parent = spanIdOf(link["spanId"]);
            span.follows = true;
        }
    }
    return span;
}

Json openTelemetryResources(Json document)
{
    document = document["result"] ? document["result"] : document;
    return document["batches"] ? document["batches"]
                               : eitherMember(document, "resourceSpans", "resource_spans");
}

void harvestOpenTelemetry(Json document, DocumentSpans& harvest)
{
    for (const auto resource : openTelemetryResources(document)) {
        const auto service =
            spanAttribute(resource["resource"]["attributes"], "service.name").text();
        for (const auto* scopes : {"scopeSpans", "scope_spans", "instrumentationLibrarySpans"}) {
            for (const auto scope : resource[scopes]) {
                for (const auto json : scope["spans"]) {
                    harvest.add(json, openTelemetrySpanOf(json, service));
                }
            }
        }
    }
}

TracedSpan jaegerSpanOf(Json json, std::string service)
{
    const auto tags = json["tags"];
    TracedSpan span{.trace = spanIdOf(eitherMember(json, "traceID", "traceId")),
                    .id = spanIdOf(eitherMember(json, "spanID", "spanId")),
                    .parent = spanIdOf(json["parentSpanID"]),
                    .service = std::move(service),
                    .name = json["operationName"].text(),
                    .remote = remoteOfSpan(tags),
                    .kind = spanKindOf(spanAttribute(tags, "span.kind").raw()),
                    .start = spanStampOf(json["startTime"], spanMicrosecond),
                    .length = spanLengthOf(json["duration"]),
                    .failed = spanAttribute(tags, "error").isTrue(),
                    .reason = spanAttribute(tags, "otel.status_description").text()};
    for (const auto reference : json["references"]) {
        const bool follows = reference["refType"].raw() == "FOLLOWS_FROM";
        if (spanIdOf(eitherMember(reference, "traceID", "traceId")) == span.trace
            && (span.parent.empty() || (span.follows && !follows))) {
            span.parent = spanIdOf(eitherMember(reference, "spanID", "spanId"));
            span.follows = follows;
        }
    }
    return span;
}

/// Collects the spans of Jaeger's JSON: a download with a "data" member, one trace, or a list of
/// traces.
void harvestJaeger(Json json, DocumentSpans& harvest)
{
    if (json["data"]) {
        harvestJaeger(json["data"], harvest);
    }
    for (const auto each : json.isArray() ? json : Json()) {
        harvestJaeger(each, harvest);
    }
    std::map<std::string_view, std::string> services;
    for (const auto process : json["processes"]) {
        services[process.name()] = process["serviceName"].text();
    }
    for (const auto span : json["spans"]) {
        const auto own = span["process"]["serviceName"];
        harvest.add(span, jaegerSpanOf(span, own ? own.text() : services[span["processID"].raw()]));
    }
}

/// Collects the spans of Zipkin's JSON: a list of spans, or a list of such lists.
void harvestZipkin(Json list, DocumentSpans& harvest)
{
    for (const auto json : list.isArray() ? list : Json()) {
        if (json.isArray()) {
            harvestZipkin(json, harvest);
            continue;
        }
        const auto local = json["localEndpoint"];
        harvest.add(json,
                    {.trace = spanIdOf(json["traceId"]),
                     .id = spanIdOf(json["id"]),
                     .parent = spanIdOf(json["parentId"]),
                     .service = eitherMember(local, "serviceName", "ipv4").text(),
                     .name = json["name"].text(),
                     .remote = json["remoteEndpoint"]["serviceName"].text(),
                     .kind = spanKindOf(json["kind"].raw()),
                     .start = spanStampOf(json["timestamp"], spanMicrosecond),
                     .length = spanLengthOf(json["duration"]),
                     .failed = json["tags"]["error"].kind() != Json::Kind::None,
                     .reason = json["tags"]["error"].text(),
                     .shared = json["shared"].isTrue()});
    }
}

using SpanHarvester = void (*)(Json, DocumentSpans&);

/// Recognises the format if the start of the input contains a span, even a truncated one, and the
/// JSON key `member`.
FormatMatch fitsSpans(const InputFile& input, SpanHarvester harvester, std::string_view member)
{
    JsonTree tree;
    const auto document = tree.read(input.head());
    std::vector<TracedSpan> spans;
    std::vector<Json> unread;
    DocumentSpans harvest{0, spans, unread};
    harvester(document ? *document : Json(), harvest);
    return (!spans.empty() || !unread.empty()) && containsText(input.head(), member)
        ? FormatMatch::Sure
        : FormatMatch::No;
}

Result<std::vector<ImportedRun>> readSpans(const ImportJob& job, const std::string& format,
                                           SpanHarvester harvester)
{
    RunBuilder builder(format, job.inputs);
    std::vector<TracedSpan> spans;
    const auto read = readJsonDocuments(
        job, builder, [&](Json document, std::uint32_t input, std::vector<Json>& unread) {
            const auto before = spans.size();
            DocumentSpans harvest{input, spans, unread};
            harvester(document, harvest);
            if (spans.size() == before) {
                unread.push_back(document);
            }
        });
    if (!read) {
        return read.error();
    }
    if (spans.empty()) {
        return Error{fmt::format("this is {}, but it contains no spans with ids", format),
                     job.inputs.front().name};
    }
    addSpans(std::move(spans), builder);
    return finishSingleRun(builder, job);
}

} // namespace

FormatMatch recogniseOpenTelemetry(const InputFile& input)
{
    JsonTree tree;
    const auto document = tree.read(input.head());
    return document && openTelemetryResources(*document).isArray() ? FormatMatch::Sure
                                                                   : FormatMatch::No;
}

FormatMatch recogniseJaeger(const InputFile& input)
{
    return fitsSpans(input, harvestJaeger, "\"operationName\"");
}

FormatMatch recogniseZipkin(const InputFile& input)
{
    return fitsSpans(input, harvestZipkin, "\"localEndpoint\"");
}

Result<std::vector<ImportedRun>> readOpenTelemetry(const ImportJob& job)
{
    return readSpans(job, "an OpenTelemetry trace", harvestOpenTelemetry);
}

Result<std::vector<ImportedRun>> readJaeger(const ImportJob& job)
{
    return readSpans(job, "a Jaeger trace", harvestJaeger);
}

Result<std::vector<ImportedRun>> readZipkin(const ImportJob& job)
{
    return readSpans(job, "a Zipkin trace", harvestZipkin);
}

} // namespace lightcone::real::logs
