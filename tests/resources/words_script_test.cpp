#include "engine/analysis/metrics/gauges.h"
#include "engine/describe/shape.h"
#include "engine/node/catalog.h"
#include "tests/resources/words.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <set>

// All texts of the shipped protocols must be translated: their cards, the texts in their sources,
// and the output of their scenarios. This includes runs with each known mistake.
namespace lightcone::session {
namespace {

class Words : public testing::TestWithParam<std::string>
{
protected:
    static node::Card cardOf(const std::string& folder)
    {
        if (!isOfRealSystem(folder)) {
            return node::findProtocol(folder)->card();
        }
        const auto entries = loadLibrary(scenarioFolder());
        const auto first = std::ranges::find(entries, folder, &LibraryEntry::protocol);
        return performScenario(scenarioName(*first)).trace->about().card;
    }

    const node::Card card = cardOf(GetParam());
    const Phrases phrases = chinese(GetParam());
};

INSTANTIATE_TEST_SUITE_P(Chinese, Words, testing::ValuesIn(taughtProtocols()),
                         [](const auto& each) { return testName(each.param); });

TEST_P(Words, CoverTheCard)
{
    const auto expect = [&](const std::string& text) { expectTranslated(phrases, text, "card"); };
    if (card.title.find(' ') != std::string::npos) {
        expect(card.title); // Others are names: Raft.
    }
    expect(card.summary);
    for (const auto& role : card.roles) {
        expect(role.name);
        expect(role.text);
    }
    for (const auto& invariant : card.invariants) {
        expect(invariant.name);
        expect(invariant.text);
    }
    for (const auto& parameter : card.parameters) {
        expect(parameter.text);
    }
    for (const auto& request : card.requests) {
        expect(request.text);
    }
    for (const auto& mistake : card.mistakes) {
        expect(mistake.text);
    }
    std::ranges::for_each(card.timers, expect);
}

/// "queue.depth": "queue" and "depth".
std::vector<std::string> partsOf(const std::string& path)
{
    std::vector<std::string> parts(1);
    for (const char letter : path) {
        if (letter == '.') {
            parts.emplace_back();
        } else {
            parts.back() += letter;
        }
    }
    return parts;
}

TEST_P(Words, CoverWhatCardsAndChartsShowOfAState)
{
    using describe::Facet;
    for (const auto& gauge : analysis::metrics::gaugesOf(card.state)) {
        for (const auto& part : partsOf(gauge.path)) {
            expectTranslated(phrases, part, "a chart");
        }
    }
    for (const auto& field : card.state->fields) {
        if (field.facet == Facet::Badge || field.facet == Facet::Level) {
            expectTranslated(phrases, field.name, "a node's card");
        }
        if (field.facet == Facet::Role) {
            const auto& shape = field.shape->of ? field.shape->of : field.shape;
            for (const auto& role : shape->enumerators) {
                expectTranslated(phrases, role.name, "a node's card");
            }
        }
    }
}

/// The formats of notes and refusals in a source, with 7 in each place.
std::vector<std::string> textsIn(const std::string& source)
{
    static const std::regex call(
        R"re(\b(?:note\(|refusesBecause\(|ignoresBecause\(|refuse\(\w+,|refuse\(\w+,\s*fmt::format\()\s*((?:"(?:[^"\\]|\\.)*"\s*)+))re");
    static const std::regex seam(R"re("\s*")re");
    static const std::regex place(R"re(\{[^}]*\})re");
    std::vector<std::string> texts;
    for (std::sregex_iterator at(source.begin(), source.end(), call), end; at != end; ++at) {
        auto text = std::regex_replace((*at)[1].str(), seam, "");
        text = text.substr(1, text.rfind('"') - 1);
        texts.push_back(std::regex_replace(text, place, "7"));
    }
    return texts;
}

TEST_P(Words, CoverTheNotesAndRefusalsInTheSources)
{
    if (isOfRealSystem(GetParam())) {
        GTEST_SKIP() << "its sources are not ours";
    }
    // The placeholders of these formats hold words, so the file has one line for each word. The
    // runs below check those lines.
    const std::set<std::string> composed{"7",
                                         "saga 7 is 77",
                                         "takes 7 as usual",
                                         "7, view 7: 7",
                                         "7, view 7: 7; writes wait, because each needs 7 copies",
                                         "is rebuilt from a snapshot up to number 77",
                                         "shard 7 has 7 keys and is asked 7 times a second: too 7",
                                         "version 7: 7 7, 7 of 7 shards move",
                                         "n7 7",
                                         "7 7"};
    std::size_t found = 0;
    const auto folder =
        std::filesystem::path(LIGHTCONE_SOURCE_DIR) / "engine/protocols" / GetParam();
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        if (entry.path().extension() != ".cpp") {
            continue;
        }
        for (const auto& text : textsIn(readFile(entry.path()))) {
            ++found;
            if (!composed.contains(text)) {
                expectTranslated(phrases, text, entry.path().filename().string());
            }
        }
    }
    EXPECT_GT(found, 5U);
}

TEST_P(Words, CoverWhatTheCardTellsThePictures)
{
    static const std::regex place(R"re(\{[^}]*\})re");
    static const std::regex letters("[a-z]{2}");
    const auto& pictures = card.pictures;
    for (const auto* list :
         {&pictures.messages, &pictures.roles, &pictures.fields, &pictures.facts}) {
        for (const auto& each : *list) {
            const auto text = std::regex_replace(each.words, place, "7");
            if (std::regex_search(text, letters) && !each.name.starts_with("newRun.")) {
                expectTranslated(phrases, text, "the card");
            }
        }
    }
    for (const auto& offer : pictures.offers) {
        expectTranslated(phrases, offer.words, "the card");
    }
}

TEST_P(Words, CoverWhatScenariosSay)
{
    for (const auto& entry : loadLibrary(scenarioFolder())) {
        if (entry.protocol != GetParam()) {
            continue;
        }
        const auto name = scenarioName(entry);
        expectAllTranslated(phrases, performScenario(name), name);
        for (const auto& mistake : entry.injectedBugs) {
            expectAllTranslated(phrases, performScenario(name, mistake), name + " " + mistake);
        }
    }
}

} // namespace
} // namespace lightcone::session
