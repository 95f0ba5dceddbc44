#pragma once

#include "engine/web/page.h"
#include "engine/web/scenes/wording.h"

#include <optional>
#include <string>

/// What a playable page has in addition to a film.
namespace lightcone::web {

/// Why a run stays a film.
struct OnlyAFilm
{
    std::string_view sentence;
    bool isOwnProtocol = false;
};

/// Nothing if a page can run the source's scenario.
std::optional<OnlyAFilm> whyOnlyAFilm(const Source&);

/// A script that gives a page the engine of a protocol. The error names the command that builds it.
Result<std::string> engineScript(const std::filesystem::path& resources, std::string_view protocol);

/// What Player::open() reads.
std::string openingOf(const Source&, const Neighbours&);

/// The elements that the player fills, its engine and its scripts.
Result<std::string> playerMarkup(const Source&, const PageTranslations&, const Neighbours&);

} // namespace lightcone::web
