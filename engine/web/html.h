#pragma once

#include "engine/web/scenes/page_translations.h"

#include <filesystem>
#include <string>
#include <string_view>

/// The HTML helpers that all pages share.
namespace lightcone::web {

/// Escapes a text for use in an element or a quoted attribute.
std::string escaped(std::string_view text);

/// Returns an element with the escaped text, or an empty string if the text is empty. `attributes`
/// must begin with a space.
std::string element(std::string_view tag, std::string_view text, std::string_view attributes = {});

/// Returns a path within a site as a value for `href`.
std::string hrefOf(std::string_view path);

/// Compresses bytes with zlib and encodes them in base64, for the player to unpack.
std::string compressToBase64(std::string_view bytes);

/// Like compressToBase64(), but 6 % shorter. Four bytes become five digits from '(' to '|', in
/// which '!' stands for '<' and '#' for the backslash, so that a script's string can hold them.
std::string compressToBase85(std::string_view bytes);

/// Returns a script of resources/web as an element. With `isEarly`, the script runs without waiting
/// for the rest of the page.
Result<std::string> scriptElement(const std::filesystem::path& resources, const std::string& name,
                                  bool isEarly = false);

/// Reads a file of resources/web. Fails if the file is missing.
Result<std::string> webFile(const std::filesystem::path& resources, const std::string& name);

struct HtmlDocument
{
    std::string title;
    std::string description;
    std::string body; ///< markup, including the body element
    /// True if the page has the style of playable pages, and may run the engine.
    bool plays = false;
    bool loadsEngine = false; ///< true if the engine is loaded from the site's folder or host
};

/// Returns the whole file, with the style and the colours of both themes. The page is not allowed
/// to load anything else.
Result<std::string> html(const HtmlDocument&, const PageTranslations&,
                         const std::filesystem::path& resources);

} // namespace lightcone::web
