// Each rule has a small sample that breaks it and one that does not.

#include "tests/tidy/rules.h"

#include <gtest/gtest.h>

#include <ostream>
#include <string>

namespace lightcone::tidy {
namespace {

struct Sample
{
    std::string path;
    std::string text;
};

std::ostream& operator<<(std::ostream& out, const Sample& sample)
{
    return out << sample.path << ": " << sample.text;
}

std::string sentences(const std::vector<Finding>& findings)
{
    std::string all;
    for (const Finding& finding : findings) {
        all += std::to_string(finding.line) + ": " + finding.sentence + "\n";
    }
    return all;
}

class ViolatingSample : public testing::TestWithParam<Sample>
{
};

TEST_P(ViolatingSample, GivesExactlyOneFinding)
{
    const auto findings = checkAll(parseSource(GetParam().path, GetParam().text));
    EXPECT_EQ(findings.size(), 1U) << sentences(findings);
}

INSTANTIATE_TEST_SUITE_P(
    Layers, ViolatingSample,
    testing::Values(
        Sample{"engine/core/a.cpp", "#include \"engine/describe/text.h\"\n"},
        Sample{"engine/trace/a.cpp", "#include \"engine/sim/simulation.h\"\n"},
        Sample{"engine/sim/a.cpp", "#include \"engine/analysis/checkers/verdict.h\"\n"},
        Sample{"engine/session/a.cpp", "#include \"engine/protocols/raft/raft.h\"\n"},
        Sample{"engine/sim/a.cpp", "#include \"views/common/theme/theme.h\"\n"},
        Sample{"engine/session/a.cpp", "#include \"engine/real/cluster/module.h\"\n"},
        Sample{"engine/search/find/a.cpp", "#include \"engine/real/cluster/clocks.h\"\n"},
        Sample{"views/window/a.cpp", "#include \"engine/search/find/search.h\"\n"},
        Sample{"engine/analysis/query/a.cpp",
               "#include \"engine/analysis/metrics/metrics_collector.h\"\n"},
        Sample{"engine/faults/network/a.cpp", "#include \"engine/faults/actions/act.h\"\n"},
        Sample{"engine/session/a.cpp", "#include \"engine/explain/episodes/episode_finder.h\"\n"},
        Sample{"engine/sim/a.cpp", "#include \"engine/real/support/process/process.h\"\n"},
        Sample{"engine/analysis/a.cpp", "#include \"engine/core/ids.h\"\n"},
        Sample{"views/pages/start/a.cpp", "#include \"views/panels/timeline/timeline.h\"\n"},
        Sample{"views/dialogs/general/a.cpp", "#include \"views/window/main_window.h\"\n"},
        Sample{"engine/cellar/a.cpp", "#include \"engine/core/ids.h\"\n"},
        Sample{"engine/protocols/raft/a.cpp", "#include \"engine/protocols/paxos/paxos.h\"\n"},
        Sample{"engine/protocols/raft/a.cpp", "#include \"engine/trace/event.h\"\n"},
        Sample{"engine/trace/a.cpp", "#include <QString>\n"},
        Sample{"engine/trace/a.cpp", "  #  include <QtCore/QString>\n"},
        Sample{"engine/trace/a.cpp", "#include \"event.h\"\n"},
        Sample{"engine/trace/a.cpp", "#include \"tests/support/x.h\"\n"},
        Sample{"app/cli/main.cpp", "#include <QCoreApplication>\n"},
        Sample{"app/desktop/main.cpp", "#include \"engine/protocols/raft/raft.h\"\n"},
        Sample{"views/panels/timeline/a.cpp", "#include \"engine/sim/simulation.h\"\n"},
        Sample{"views/panels/timeline/a.cpp", "#include \"engine/node/protocol.h\"\n"},
        Sample{"views/panels/timeline/a.cpp", "#include \"views/panels/topology/topology.h\"\n"},
        Sample{"views/common/theme/a.cpp", "#include \"views/window/window.h\"\n"},
        Sample{"views/common/run/a.cpp", "#include \"views/panels/timeline/timeline.h\"\n"},
        Sample{"views/panels/timeline/a.cpp", "#include \"app/desktop/main.h\"\n"},
        Sample{"tests/engine/sim/a_test.cpp", "#include \"engine/protocols/raft/raft.h\"\n"},
        Sample{"tests/engine/protocols/paxos/a_test.cpp",
               "#include \"engine/protocols/raft/raft.h\"\n"}));

INSTANTIATE_TEST_SUITE_P(
    Sources, ViolatingSample,
    testing::Values(
        Sample{"views/panels/timeline/a.cpp", "bool a = trace.about().origin == b;\n"},
        Sample{"engine/render/a.cpp", "#include \"engine/trace/origins.h\"\n"},
        Sample{"views/panels/logs/a.cpp", "bool a = text.starts_with(\"suspect: \");\n"},
        Sample{"engine/render/a.cpp", "bool a = line.ends_with(\" reset\");\n"},
        Sample{"engine/explain/episodes/a.cpp", "bool a = line.starts_with(\"fire \");\n"},
        Sample{"app/cli/a.cpp", "bool a = why.starts_with(\"no disk space: \");\n"},
        Sample{"views/panels/charts/a.cpp", "bool a = name == \"in line\";\n"},
        Sample{"engine/real/logs/run/a.cpp", "auto a = text.find(\", but \");\n"},
        Sample{"engine/render/a.cpp", "auto a = label.find(\" · \");\n"},
        Sample{"engine/web/a.cpp", "bool a = containsText(why, \"is down\");\n"},
        Sample{"views/common/run/a.cpp", "QRegularExpression a(\n\"^.* is elected\");\n"},
        Sample{"engine/search/find/a.cpp", "std::regex a(R\"(.* takes over)\");\n"},
        Sample{"app/cli/a.cpp", "auto a = fmt::join(names, comma);\n"},
        Sample{"engine/session/core/a.cpp", "std::thread worker;\n"},
        Sample{"engine/faults/network/a.cpp", "auto a = std::chrono::steady_clock::now();\n"},
        Sample{"engine/real/programs/a.cpp", "#include \"engine/real/systems/system.h\"\n"}));

INSTANTIATE_TEST_SUITE_P(
    OneModel, ViolatingSample,
    testing::Values(
        Sample{"engine/render/a.cpp", "analysis::requests::RequestTracker requests(trace);\n"},
        Sample{"engine/render/a.cpp", "n += event.kind == Kind::Request ? 1 : 0;\n"},
        Sample{"engine/render/a.cpp", "std::istringstream words(script);\n"},
        Sample{"views/window/a.cpp", "bool ok = answer == node::Answer::Done;\n"},
        Sample{"views/window/a.cpp", "auto act = faults::actions::actOf(about, event);\n"}));

INSTANTIATE_TEST_SUITE_P(
    Determinism, ViolatingSample,
    testing::Values(
        Sample{"engine/protocols/raft/a.cpp", "#include <random>\n"},
        Sample{"engine/sim/a.cpp", "#include <thread>\n"},
        Sample{"engine/sim/a.cpp", "#include <unordered_map>\n"},
        Sample{"engine/protocols/raft/a.cpp", "auto t = std::chrono::steady_clock::now();\n"},
        Sample{"engine/protocols/raft/a.cpp", "auto t = Clock::now();\n"},
        Sample{"engine/sim/a.cpp", "auto t = time(nullptr);\n"},
        Sample{"engine/sim/a.cpp", "std::unordered_set<int> seen;\n"},
        Sample{"engine/sim/a.cpp", "boost::unordered_flat_map<int, int> seen;\n"},
        Sample{"engine/sim/a.cpp", "std::map<const Node*, int> seen;\n"},
        Sample{"engine/kv/a.cpp", "std::mutex lock;\n"},
        Sample{"engine/analysis/query/a.cpp", "std::uniform_int_distribution<int> d;\n"},
        Sample{"engine/real/logs/a.cpp", "c = std::tolower(c);\n"},
        Sample{"engine/core/a.cpp", "int r = rand();\n"}));

INSTANTIATE_TEST_SUITE_P(
    Shape, ViolatingSample,
    testing::Values(
        Sample{"engine/core/a.h", "namespace lightcone {}\n"},
        Sample{"engine/sim/a.h", "#pragma once\nnamespace lightcone::simulation {}\n"},
        Sample{"engine/analysis/query/a.h", "#pragma once\nnamespace lightcone::query {}\n"},
        Sample{"views/panels/logs/a.h", "#pragma once\nnamespace lightcone::logs {}\n"},
        Sample{"engine/protocols/raft/a.h", "#pragma once\nnamespace lightcone::protocols {}\n"},
        Sample{"views/common/theme/a.cpp",
               "// TO"
               "DO: colours\n"},
        Sample{"views/common/theme/a.cpp",
               "int a; // FIX"
               "ME\n"},
        Sample{"engine/protocols/raft/a.cpp", "++m_node.m_term;\n"},
        Sample{"views/common/theme/a.cpp", std::string(701, '\n')}));

INSTANTIATE_TEST_SUITE_P(
    Releases, ViolatingSample,
    testing::Values(Sample{"engine/protocols/raft/a.cpp", "bool a = wanted.release == \"0.7\";\n"},
                    Sample{"engine/protocols/saga/a.cpp", "std::string release;\n"},
                    Sample{"engine/protocols/saga/a.cpp", "bool a = parameters.release.empty();\n"},
                    Sample{"engine/kv/a.cpp", "// Releases up to 0.5 sent no deadline.\n"},
                    Sample{"engine/kv/a.cpp", "int a; // as in earlier releases\n"},
                    Sample{"engine/sim/a.cpp", "auto a = \"nodes=3 release=0.6\";\n"},
                    Sample{"engine/sim/a.cpp", "auto a = trace::formats::currentRelease();\n"}));

class Sound : public testing::TestWithParam<Sample>
{
};

TEST_P(Sound, GivesNoFinding)
{
    EXPECT_EQ(sentences(checkAll(parseSource(GetParam().path, GetParam().text))), "");
}

INSTANTIATE_TEST_SUITE_P(
    All, Sound,
    testing::Values(
        Sample{"engine/trace/formats/a.cpp", "// Releases up to 0.5 stored no marks.\n"},
        Sample{"engine/protocols/saga/a.cpp", "lock.release(); // releases an older version\n"},
        Sample{"engine/protocols/saga/a.cpp", "double share = 0.5; Release release;\n"},
        Sample{"engine/session/a.cpp", "#include \"engine/sim/simulation.h\"\n"},
        Sample{"engine/session/a.cpp", "auto t = std::chrono::steady_clock::now();\n"},
        Sample{"engine/protocols/raft/a.cpp",
               "#include \"engine/protocols/raft/raft.h\"\n#include \"engine/kv/machine.h\"\n"},
        Sample{"engine/protocols/raft/a.h",
               "#pragma once\nnamespace lightcone::protocols::raft {}\n"},
        Sample{"engine/real/support/process/a.h",
               "#pragma once\nnamespace lightcone::real::support::process {}\n"},
        Sample{"engine/real/logs/a.cpp", "#include \"engine/real/support/process/process.h\"\n"},
        Sample{"views/pages/compare/a.cpp", "#include \"views/panels/timeline/canvas.h\"\n"},
        Sample{"engine/core/a.h", "#pragma once\nnamespace lightcone {}\n"},
        Sample{"engine/trace/formats/a.h", "#pragma once\nnamespace lightcone::trace {}\n"},
        Sample{"engine/sim/a.cpp", "// std::mutex and now() in a comment\n/* rand() */ int a;\n"},
        Sample{"engine/sim/a.cpp", "const char* a = \"call now() and \\\" rand()\";\n"},
        Sample{"engine/sim/a.cpp", "auto a = R\"(\n#include <random>\n)\"; int b = 1'000;\n"},
        Sample{"engine/sim/a.cpp",
               "Instant at = moment.now + world.now(); std::map<NodeId, Node*> nodes;\n"},
        Sample{"views/panels/timeline/a.cpp",
               "#include \"engine/node/card.h\"\n#include \"views/common/theme/theme.h\"\n"
               "#include \"a.moc\"\n#include <QWidget>\n"},
        Sample{"engine/sim/a.h", "#pragma once\n// both\n#include \"engine/sim/simulation.h\"\n"},
        Sample{"views/panels/timeline/a.cpp", "#include \"views/common/run/run_view.h\"\n"},
        Sample{"views/window/a.cpp", "#include \"engine/search/find/module.h\"\n"},
        Sample{"views/window/a.cpp", "#include \"views/panels/timeline/timeline.h\"\n"},
        Sample{"app/cli/main.cpp", "#include \"engine/session/scenario.h\"\n"},
        Sample{"tests/engine/protocols/raft/a_test.cpp",
               "#include \"engine/protocols/raft/raft.h\"\n"},
        Sample{"engine/real/logs/etcd/a.cpp", "auto a = text.find(\" at term \");\n"},
        Sample{"views/common/run/a.cpp",
               "QRegularExpression a(\"[,;]\");\nauto b = tr(\"is down\");\n"},
        Sample{"views/common/theme/a.cpp", std::string(700, '\n')}));

TEST(Findings, PointAtTheLine)
{
    const auto findings = checkAll(parseSource(
        "engine/core/a.cpp", "int a;\n/* two\nlines */\n#include \"engine/sim/b.h\"\n"));
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings[0].line, 4);
}

} // namespace
} // namespace lightcone::tidy
