#include "engine/analysis/query/cluster.h"
#include "engine/describe/text.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/hash.h"
#include "tests/resources/lessons.h"
#include "tests/support/golden.h"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <map>

/// Recorded runs beside their scenarios, in resources/scenarios/<protocol>/runs:
/// - `figure_8.txt` and `figure_8.forgetsVote.txt` are printed runs, without and with a mistake. To
///   add one, create an empty file.
/// - `hashes.txt` has the hash of each lesson's trace, and of other scenarios that it names.
/// LIGHTCONE_REWRITE=1 updates them; review the diff.
namespace lightcone::session {
namespace {

namespace fs = std::filesystem;

constexpr auto hashFile = "hashes.txt";

/// The events of interest: all except packets, timers and disks.
bool belongsToTheStory(const trace::Event& event)
{
    using trace::Kind;
    switch (event.kind) {
    case Kind::Send:
    case Kind::Deliver:
    case Kind::Timer:
    case Kind::Write:
    case Kind::Sync:
        return false;
    default:
        return true;
    }
}

/// "#45 168.39 ms n5 votes for n1 in term 1 because #32"
std::string lineOf(const trace::Trace& trace, const trace::formats::EventTextFormatter& formatter,
                   EventId id)
{
    const auto& event = trace[id];
    auto line =
        fmt::format("#{} {} {}{}", id.value, toText(event.at),
                    event.node ? formatter.name(event.node) + " " : "", formatter.sentence(event));
    return event.cause ? line + fmt::format(" because #{}", event.cause.value) : line;
}

/// "n4 leader, term 2, log from 1 [T1 noOp, T1 put x=1] committed 2": the fields with these facets,
/// in any protocol.
std::string endOf(const analysis::query::ClusterView& cluster, const node::Card& card,
                  std::size_t node)
{
    const auto fieldOf = [&](describe::Facet facet) {
        const auto index = card.state->fieldWith(facet);
        return index ? card.state->fields[*index].name : std::string();
    };
    const auto brief = [&](describe::Facet facet) {
        const auto& value = cluster.field(node, fieldOf(facet));
        return value.exists() ? describe::brief(value) : std::string("none");
    };
    std::string log;
    if (const auto& entries = cluster.field(node, fieldOf(describe::Facet::Log));
        entries.exists()) {
        for (const auto& entry : entries.children()) {
            log += (log.empty() ? "" : ", ") + describe::brief(entry);
        }
    }
    using describe::Facet;
    if (card.state->fieldWith(Facet::Progress)) {
        return fmt::format("n{} {}, {} {}, steps {}", cluster.id(node).value, brief(Facet::Role),
                           fieldOf(Facet::Epoch), brief(Facet::Epoch), brief(Facet::Progress));
    }
    return fmt::format("n{} {}, {} {}, log from {} [{}] committed {}", cluster.id(node).value,
                       brief(Facet::Role), fieldOf(Facet::Epoch), brief(Facet::Epoch),
                       brief(Facet::LogStart), log, brief(Facet::Committed));
}

/// The scenario's text, followed by its run.
std::string printed(const Recording& recording)
{
    const auto& run = *recording.run;
    auto text = run.plan().scenario.text + "----\n";
    const auto& trace = *recording.trace;
    const trace::formats::EventTextFormatter formatter(trace.about());
    for (std::uint64_t number = 1; number <= trace.size(); ++number) {
        if (belongsToTheStory(trace[EventId(number)])) {
            text += lineOf(trace, formatter, EventId(number)) + "\n";
        }
    }
    for (std::size_t node = 0; node < run.cluster().size(); ++node) {
        text += endOf(run.cluster(), run.plan().protocol->card(), node) + "\n";
    }
    for (const auto& failure : run.failures()) {
        text += "failed: " + failure.text + "\n";
    }
    return text;
}

struct KeptRun
{
    fs::path file;
    std::string scenario; ///< "raft/figure_8"
    std::string mistake; ///< empty: none
};

std::vector<KeptRun> keptRuns()
{
    std::vector<KeptRun> kept;
    for (const auto& folder : folderNames()) {
        std::error_code missing;
        for (const auto& file :
             fs::directory_iterator(scenarioFolder() / folder / "runs", missing)) {
            if (file.path().filename() != hashFile) {
                const auto name = file.path().stem().string();
                const auto dot = std::min(name.find('.'), name.size());
                kept.push_back({file.path(), folder + "/" + name.substr(0, dot),
                                name.substr(std::min(dot + 1, name.size()))});
            }
        }
    }
    std::ranges::sort(kept, {}, &KeptRun::file);
    return kept;
}

class KeptRuns : public testing::TestWithParam<KeptRun>
{
};

INSTANTIATE_TEST_SUITE_P(Library, KeptRuns, testing::ValuesIn(keptRuns()), [](const auto& each) {
    const auto& run = each.param;
    return testName(run.scenario + (run.mistake.empty() ? "" : "_" + run.mistake));
});

TEST_P(KeptRuns, AreAsPrinted)
{
    const auto& kept = GetParam();
    expectFile(printed(performScenario(kept.scenario, kept.mistake)), kept.file);
}

class Traces : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Library, Traces, testing::ValuesIn(onlySimulated(folderNames())),
                         [](const auto& each) { return testName(each.param); });

TEST_P(Traces, AreTheSameEachTimeAndAsKept)
{
    const auto file = scenarioFolder() / GetParam() / "runs" / hashFile;
    std::map<std::string, std::string> kept;
    std::ifstream in(file);
    for (std::string name, hash; in >> name >> hash;) {
        kept[name] = hash;
    }
    std::string text;
    for (const auto& entry : loadLibrary(scenarioFolder())) {
        if (entry.folder != GetParam()) {
            continue;
        }
        // A second run in the same process differs from the first if state leaks between runs.
        const auto hash = trace::traceHash(*performScenario(scenarioName(entry)).trace);
        EXPECT_EQ(trace::traceHash(*performScenario(scenarioName(entry)).trace), hash)
            << scenarioName(entry);
        const auto name = entry.file.stem().string();
        if (isLesson(entry) || kept.contains(name)) {
            text += fmt::format("{} {:016x}\n", name, hash);
        }
    }
    if (!text.empty() || !kept.empty()) {
        expectFile(text, file);
    }
}

} // namespace
} // namespace lightcone::session
