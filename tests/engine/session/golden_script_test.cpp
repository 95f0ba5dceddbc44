#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/session/runner/runner.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/ring_plan.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

/// Recorded runs: scenarios with their printed run after "----", compared line by line.
/// LIGHTCONE_REWRITE=1 updates them; review the diff.
namespace lightcone::session {
namespace {

namespace fs = std::filesystem;

const fs::path root = LIGHTCONE_SOURCE_DIR;
constexpr std::string_view divider = "----\n";

bool rewrites()
{
    const auto* value = std::getenv("LIGHTCONE_REWRITE");
    return value != nullptr && std::string_view(value) == "1";
}

std::string contentOf(const fs::path& path)
{
    std::ifstream in(path, std::ios::binary);
    std::ostringstream out;
    out << in.rdbuf();
    return out.str();
}

Result<scenario::parser::PlanPtr> planFor(const std::string& text, const std::string& file)
{
    static const auto known = [] {
        std::vector<const node::Protocol*> all(node::catalog().begin(), node::catalog().end());
        all.push_back(&test::ringProtocol());
        return all;
    }();
    auto scenario = scenario::parser::parseScenario(text, file);
    return scenario ? preparePlan(std::move(*scenario), {}, known) : scenario.error();
}

/// "#12 20.1 ms n1 -> n2 send Vote{term 1} because #9"
std::string printed(const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    const auto& about = trace.about();
    std::string line = fmt::format("#{} {}", id.value, toText(event.at));
    if (event.node) {
        line += " " + about.nameOf(event.node);
    }
    if (event.peer) {
        const bool arrives = event.kind == trace::Kind::Deliver || event.kind == trace::Kind::Reply;
        line += (arrives ? " <- " : " -> ") + about.nameOf(event.peer);
    }
    line += " " + describe::nameOf(event.kind);
    if (event.detail != 0) {
        line += fmt::format(" ({})", event.detail);
    }
    if (const auto* words = node::payloadIf<node::Text>(event.payload.get())) {
        line += " \"" + words->text + "\"";
    } else if (event.payload) {
        line += " " + describe::toText(event.payload->describe(), about.names());
    }
    return event.cause ? line + fmt::format(" because #{}", event.cause.value) : line;
}

std::string printedRun(const Performed& done)
{
    std::string text;
    for (std::uint64_t number = 1; number <= done.trace->size(); ++number) {
        text += printed(*done.trace, EventId(number)) + "\n";
    }
    for (const auto& failure : done.run->failures()) {
        text += fmt::format("failed: line {}: {}\n", failure.line, failure.text);
    }
    return text + fmt::format("fingerprint {:016x}\n", trace::traceHash(*done.trace));
}

std::vector<fs::path> filesIn(const fs::path& folder, const std::string& extension)
{
    std::vector<fs::path> files;
    if (fs::exists(folder)) {
        for (const auto& entry : fs::recursive_directory_iterator(folder)) {
            if (entry.path().extension() == extension) {
                files.push_back(entry.path());
            }
        }
    }
    std::ranges::sort(files);
    return files;
}

TEST(GoldenRuns, MatchTheRecordedOutput)
{
    const auto files = filesIn(root / "tests/data/golden", ".txt");
    EXPECT_GE(files.size(), 4U);
    for (const auto& file : files) {
        const auto content = contentOf(file);
        const auto cut = content.find(divider);
        const auto scenario = content.substr(0, cut);
        const auto plan = planFor(scenario, file.filename().string());
        ASSERT_TRUE(plan) << plan.error().text();
        const auto run = printedRun(performed(*plan, 100'000));
        if (rewrites()) {
            std::ofstream(file, std::ios::binary) << scenario << divider << run;
            continue;
        }
        ASSERT_NE(cut, std::string::npos) << file << " has no printed run: LIGHTCONE_REWRITE=1";
        std::istringstream expected(content.substr(cut + divider.size()));
        std::istringstream found(run);
        std::string a;
        std::string b;
        for (std::size_t line = 1; std::getline(expected, a); ++line) {
            b.clear();
            std::getline(found, b);
            ASSERT_EQ(a, b) << file << ", line " << line << " of the run";
        }
        EXPECT_FALSE(std::getline(found, b)) << file << ": the run goes on: " << b;
    }
}

} // namespace
} // namespace lightcone::session
