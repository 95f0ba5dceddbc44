#pragma once

#include "engine/web/scenes/page_translations.h"

#include <filesystem>
#include <string>
#include <string_view>

/// What all pages have in common.
namespace lightcone::web {

/// A text for an element or a quoted attribute. Nothing in it is markup.
std::string escaped(std::string_view text);

/// An element with a text in it; nothing for an empty text. `attributes` begins with a blank.
std::string element(std::string_view tag, std::string_view text, std::string_view attributes = {});

/// A path of a site as the value of `href`.
std::string hrefOf(std::string_view path);

/// Bytes that the player unpacks: zlib in base64.
std::string compressToBase64(std::string_view bytes);

/// A script of resources/web as an element. isEarly: it does not wait for the rest of the page.
Result<std::string> scriptElement(const std::filesystem::path& resources, const std::string& name,
                                  bool isEarly = false);

/// A file of resources/web. The error says that it is missing.
Result<std::string> webFile(const std::filesystem::path& resources, const std::string& name);

struct HtmlDocument
{
    std::string title;
    std::string description;
    std::string body; ///< markup, with its element
    bool plays = false; ///< it has the style of playable pages, and may run the engine
    bool loadsEngine = false; ///< from the folder or the host of its site
};

/// The whole file, with the style and the colours of both themes. It may load nothing else.
Result<std::string> html(const HtmlDocument&, const PageTranslations&,
                         const std::filesystem::path& resources);

} // namespace lightcone::web
