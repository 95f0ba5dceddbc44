#include "engine/real/logs/text/node_column.h"

#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/node_names.h"
#include "engine/real/logs/input/pattern.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// A sample of the first lines of one container, host or file.
struct OriginSample
{
    std::set<std::string> values{}; ///< the distinct values in the node column
    bool isContainer = false; ///< true if a container runtime or the journal has prefixed the lines
    Duration first = Duration::max();
    Duration last = Duration::min();
};

struct ColumnSample
{
    std::map<std::string, OriginSample, std::less<>> origins{};
    bool precedesPostgresLevel = false;
};

ColumnSample sampleColumn(const std::string& form, std::span<const InputFile> inputs)
{
    ColumnSample sample;
    auto pattern = Pattern::compile(form, Pattern::Anchors::Text).value();
    const auto files = nodesOfFiles(inputs);
    std::string buffer;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        LineIterator lines(inputs[i].binary ? "" : std::string_view(inputs[i].text));
        // Without --follow, Compose and kubectl may print all lines of one container first.
        std::set<std::string_view> sources;
        for (TextLine line; (lines.offset() < inputs[i].head().size() || sources.size() == 1)
             && lines.next(line);) {
            const bool isNewSource = !line.source.empty() && sources.insert(line.source).second;
            if (!isNewSource && lines.offset() > inputs[i].head().size()) {
                continue;
            }
            const auto inner = stripWrappers(line, buffer);
            if (!pattern.search(inner.text) || pattern.group("node").empty()) {
                continue;
            }
            auto& origin =
                sample.origins[line.source.empty() ? files[i] : std::string(line.source)];
            origin.values.emplace(pattern.group("node"));
            origin.isContainer = origin.isContainer || !line.source.empty() || inner.stamp;
            if (const auto stamp = findTimestamp(inner.text)) {
                origin.first = std::min(origin.first, stamp->time);
                origin.last = std::max(origin.last, stamp->time);
            }
            sample.precedesPostgresLevel =
                sample.precedesPostgresLevel || pattern.group("text").starts_with("LOG:  ");
        }
    }
    return sample;
}

} // namespace

bool isFalseNodeColumn(const std::string& form, std::span<const InputFile> inputs)
{
    const bool isNumber = form.find(fmt::format("(?<node>{})", bareNumberColumn)) != form.npos;
    const auto sample = sampleColumn(form, inputs);
    if (isNumber && sample.precedesPostgresLevel) {
        return true;
    }
    std::map<std::string_view, const OriginSample*> writers;
    for (const auto& [name, origin] : sample.origins) {
        if (isNumber && origin.isContainer && origin.values.size() > 1
            && sample.origins.size() > 1) {
            return true;
        }
        for (const auto& value : origin.values) {
            // A value that occurs in two containers cannot name a node. Two files count only if
            // they overlap in time, because successive files may be parts of one cluster's log.
            const auto* other = std::exchange(writers[value], &origin);
            if (other != nullptr
                && (origin.isContainer
                    || (isNumber && origin.first < other->last && other->first < origin.last))) {
                return true;
            }
        }
    }
    return false;
}

} // namespace lightcone::real::logs
