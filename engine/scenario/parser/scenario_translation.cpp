#include "engine/scenario/parser/scenario_translation.h"

#include "engine/language/pairs.h"

#include <utility>

namespace lightcone::scenario::parser {

Result<ScenarioTranslation> ScenarioTranslation::loadFor(const std::filesystem::path& scenario,
                                                         std::string_view language)
{
    auto path = scenario;
    path.replace_extension("." + std::string(language) + ".txt");
    return parse(language::readText(path), path.string());
}

Result<ScenarioTranslation> ScenarioTranslation::parse(std::string_view text,
                                                       const std::string& file)
{
    auto pairs = language::parsePairs(text, file);
    if (!pairs) {
        return pairs.error();
    }
    ScenarioTranslation narration;
    for (auto& pair : *pairs) {
        narration.m_texts.emplace(std::move(pair.text), std::move(pair.translation));
    }
    return narration;
}

std::string ScenarioTranslation::operator()(std::string_view text) const
{
    const auto found = m_texts.find(text);
    return found == m_texts.end() ? std::string(text) : found->second;
}

bool ScenarioTranslation::hasTranslation(std::string_view text) const
{
    return m_texts.contains(text);
}

} // namespace lightcone::scenario::parser
