#include "engine/web/scenes/page_translations.h"

#include "engine/core/ascii.h"
#include "engine/modules/modules.h"

#include <algorithm>

namespace lightcone::web {

namespace {

/// Returns true if the name is safe to use in a path. This prevents path traversal through names
/// from files and arguments.
bool isPlainName(std::string_view name)
{
    return std::ranges::all_of(
        name, [](unsigned char c) { return ascii::isAlnum(c) || c == '_' || c == '-'; });
}

} // namespace

Result<PageTranslations> PageTranslations::load(const ExportSource& source,
                                                std::string_view protocol)
{
    PageTranslations translations;
    const auto& name = source.language;
    if (name == "en") {
        return translations;
    }
    const auto file = source.resources / "web" / ("words." + name + ".txt");
    const auto own = isPlainName(name) ? language::readText(file) : std::string();
    if (own.empty()) {
        return fail("expected the language en or zh_CN, found '" + name + "'");
    }
    if (const auto added = translations.pageTexts.add(own, file.string()); !added) {
        return added.error();
    }
    auto narration = scenario::parser::ScenarioTranslation::loadFor(source.file, name);
    if (!narration) {
        return narration.error();
    }
    translations.language = name;
    translations.narration = std::move(*narration);
    std::vector<Error> skipped;
    translations.pictures = render::Vocabulary::forLanguage(
        std::make_shared<const language::Phrases>(language::phrasesOf(
            source.resources / "scenarios", isPlainName(protocol) ? protocol : "", name, skipped,
            modules::lessonFolderOf(protocol))));
    return translations;
}

std::string PageTranslations::translate(std::string_view text) const
{
    return narration.hasTranslation(text) ? narration(text) : pictures.translate(text);
}

} // namespace lightcone::web
