#include "engine/core/check.h"
#include "engine/real/logs/importer.h"
#include "engine/trace/formats/writers.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>

using namespace lightcone;

/// Whatever a reader of other people's formats recognises, it makes a run of, or one error. Each
/// event of the run can be described, and its last state can be found.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::size_t longestText = 8192;
    const auto input = real::logs::makeInput(
        "fuzzed", {reinterpret_cast<const char*>(data), std::min(size, longestText)}, longestText);
    if (!input || input->binary) {
        return 0;
    }
    for (const auto& importer : real::logs::importers()) {
        if (importer.id == "text" || importer.recognise(*input) == real::logs::FormatMatch::No) {
            continue;
        }
        const Progress progress;
        const auto runs = importer.read({{&*input, 1}, progress});
        check(runs ? !runs->empty() : !runs.error().message.empty(), "a run, or an error");
        for (const auto& run : runs ? *runs : std::vector<real::logs::ImportedRun>()) {
            check(run.report.notUnderstood <= run.report.lines, "lines that are counted once");
            std::ostringstream out;
            check(trace::formats::writeJson({run.trace.get()}, out).has_value(),
                  "a run that exports");
            const auto last = run.states->at(EventId(run.trace->size()));
            check(last.nodes.size() >= run.trace->about().members.size(), "a state of each member");
        }
    }
    return 0;
}
