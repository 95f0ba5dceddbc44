#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

namespace lightcone::scenario::parser {

/// The translation of a scenario's texts, from the file `<name>.<language>.txt` beside the
/// scenario. Without that file, texts stay untranslated.
class ScenarioTranslation
{
public:
    ScenarioTranslation() = default;

    /// An error names the invalid line. A missing file is not an error.
    static Result<ScenarioTranslation> loadFor(const std::filesystem::path& scenario,
                                               std::string_view language);
    static Result<ScenarioTranslation> parse(std::string_view text, const std::string& file = {});

    /// Returns the translation of a text of the scenario, or the text itself if there is none.
    [[nodiscard]] std::string operator()(std::string_view text) const;
    [[nodiscard]] bool hasTranslation(std::string_view text) const;

private:
    std::map<std::string, std::string, std::less<>> m_texts;
};

} // namespace lightcone::scenario::parser
