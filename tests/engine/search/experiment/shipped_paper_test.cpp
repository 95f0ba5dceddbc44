#include "tests/engine/search/experiment/studied.h"
#include "tests/support/sample.h"

#include <fstream>
#include <regex>

namespace lightcone::search::experiment {
namespace {

const std::filesystem::path shippedFolder = LIGHTCONE_SOURCE_DIR "/resources/experiments";

std::vector<std::string> shippedNames()
{
    std::ifstream list(shippedFolder / "contents.txt");
    return {std::istream_iterator<std::string>(list), {}};
}

ExperimentDesign shippedDesign(const std::string& name)
{
    return parseDesign(language::readText(shippedFolder / (name + ".scenario")), name).value();
}

class Shipped : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Experiments, Shipped, testing::ValuesIn(test::sampleOf(shippedNames())),
                         [](const auto& each) { return each.param; });

TEST_P(Shipped, ShowsWhatItSaysAndWhatIsPublished)
{
    auto design = shippedDesign(GetParam());
    EXPECT_EQ(textOf(parseDesign(textOf(design), {}).value()), textOf(design));
    ASSERT_FALSE(design.expectations.empty() && design.published.empty());
    design.seeds = design.published.empty() ? 20 : design.variations.empty() ? 6 : design.seeds;
    const auto study = studied(design);
    EXPECT_EQ(study.outcome.failedRuns, 0U);
    EXPECT_THAT(study.outcome.expectationsMet, testing::Each(true));
    EXPECT_EQ(chartOf(study, ChartKind::Curve, {}).published.size(), design.published.size());
    // Where we differ, the file's own expectations say by how much.
    for (std::size_t i = 0; design.expectations.empty() && i < study.outcome.cases.size(); ++i) {
        const auto interval = study.outcome.cases[i].interval.value();
        EXPECT_THAT(study.experiment.cases[i].published.value(),
                    testing::AllOf(testing::Ge(interval.low), testing::Le(interval.high)));
    }
}

TEST(ShippedExperiments, CoverEachProtocolAndSpeakChinese)
{
    language::Phrases chinese;
    ASSERT_TRUE(chinese.add(language::readText(shippedFolder / "words.zh_CN.txt")));
    std::set<std::string> protocols;
    std::set<std::string> texts;
    for (const auto& name : shippedNames()) {
        const auto design = shippedDesign(name);
        const auto cluster = clusterOf(design).value();
        protocols.insert(design.cluster.protocol);
        texts.insert({design.title, design.summary,
                      design.published.empty() ? "" : design.published[0].source});
        for (const auto& guarantee : cluster->about.card.guarantees) {
            texts.insert({guarantee.name, guarantee.risk});
        }
        for (const auto& variable : variablesOf(design, *cluster)) {
            texts.insert(variable.card.words);
        }
    }
    EXPECT_EQ(protocols.size(), node::catalog().size());
    for (const auto& card : measureCards()) {
        EXPECT_EQ(std::ranges::count(measureCards(), card.label, &MeasureCard::label), 1);
        texts.insert({std::string(card.label), std::string(card.incidence)});
    }
    const std::regex message(R"re((?:say|translate)\(\s*"([^"]+)")re");
    for (const auto& file :
         std::filesystem::directory_iterator(LIGHTCONE_SOURCE_DIR "/engine/search/experiment")) {
        const auto code = std::regex_replace(language::readText(file), std::regex("\"\n +\""), "");
        texts.insert(std::sregex_token_iterator(code.begin(), code.end(), message, 1), {});
    }
    EXPECT_GT(texts.size(), 120U);
    for (const auto& text : texts) {
        EXPECT_TRUE(text.empty() || chinese.find(text)) << text;
    }
}

} // namespace
} // namespace lightcone::search::experiment
