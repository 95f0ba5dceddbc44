#include "engine/core/check.h"
#include "engine/real/logs/import.h"
#include "engine/real/logs/readers/follow_plan.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <string_view>

namespace {

using namespace lightcone;
using namespace lightcone::real::logs;

constexpr std::size_t longestText = 4096;
constexpr std::uint64_t maxUnpacked = 1 << 16;

/// Ends a mapping that stands before the log.
constexpr std::string_view mappingEnd = "\n%%\n";

void checkRun(const ImportedRun& run, const InputFile& input)
{
    const auto lines = static_cast<std::uint64_t>(std::ranges::count(input.text, '\n')) + 1;
    check(run.report.notUnderstood <= run.report.lines && run.report.lines <= lines,
          "each line counted once");
    const EventId last(run.trace->size());
    forEach(*run.trace, EventId(1), last, [&](EventId, const trace::Event& event) {
        const auto logged = trace::logSourceOf(event);
        check(!logged || logged->line <= lines, "a line of the file");
    });
    std::ostringstream file;
    check(trace::formats::saveLightcone(file, *run.trace, last, {run.states.get()}).has_value(),
          "a run that can be saved");
    const auto opened = trace::formats::readLightcone(file.str(), "saved");
    check(opened && !opened->damage && opened->trace->size() == last.value,
          "a file that opens whole");
    check(opened->states->at(last).nodes.size() == run.states->at(last).nodes.size(), "all nodes");
}

void checkMarking(std::span<const InputFile> inputs, const Mapping& mapping, std::size_t choice)
{
    const auto found = sampleLines(inputs, mapping, 3);
    const auto all = meanings();
    for (const auto& sample : found ? *found : std::vector<SampleLine>()) {
        for (const auto& word : sample.words) {
            check(word.begin < word.end && word.end <= sample.text.size(), "a word of its line");
        }
        const auto begin = choice % (sample.text.size() + 1);
        const auto marked = assignWordMeaning(
            mapping, sample.text,
            {std::string(all[choice % all.size()].name), begin, begin + 1 + choice % 5});
        check(!marked || sampleLines(inputs, *marked, 1).has_value(),
              "a marked word that gives a mapping");
    }
}

} // namespace

/// Any bytes, in any encoding, are runs that can be saved and opened, or one error. So is any
/// mapping, and its text reads back.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    std::string_view text(reinterpret_cast<const char*>(data), std::min(size, longestText));
    const auto plan = parseFollowPlan(text, "/");
    check(plan ? plan->paths.size() + plan->commands.size() > 0 : !plan.error().message.empty(),
          "a list of logs, or an error");
    ImportOptions options{.format = "text"};
    if (const auto end = text.find(mappingEnd); end != std::string_view::npos) {
        const auto mapping = parseMapping(text.substr(0, end));
        if (!mapping) {
            check(!mapping.error().message.empty(), "an error that says something");
            return 0;
        }
        check(parseMapping(mappingText(*mapping)).has_value(),
              "a written mapping that can be read");
        options.mapping = *mapping;
        text.remove_prefix(end + mappingEnd.size());
    }
    const auto input = makeInput("a.log", std::string(text), maxUnpacked);
    if (!input) {
        return 0;
    }
    const std::span inputs(&*input, 1);
    options.mapping = options.mapping ? options.mapping : proposeMapping(inputs);
    checkMarking(inputs, *options.mapping, size);
    if (const auto runs = importRuns(inputs, options)) {
        checkRun(runs->front(), *input);
        checkRun(runs->back(), *input);
    }
    return 0;
}
