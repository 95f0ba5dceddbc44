#pragma once

#include "engine/core/time.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/scenario/parser/scenario_translation.h"
#include "engine/web/source.h"

#include <string>
#include <string_view>

namespace lightcone::web {

/// All texts of a page in one language.
struct PageTranslations
{
    std::string language = "en";
    language::Phrases pageTexts{}; ///< the page's own words: buttons and headings
    scenario::parser::ScenarioTranslation narration{};
    render::Vocabulary pictures{};

    /// Loads the texts in the source's language. Fails if the language is unknown, or if the
    /// translation of the scenario's file is invalid.
    static Result<PageTranslations> load(const ExportSource&, std::string_view protocol);

    /// Translates a text of the scenario or the protocol.
    [[nodiscard]] std::string translate(std::string_view text) const;
};

} // namespace lightcone::web
