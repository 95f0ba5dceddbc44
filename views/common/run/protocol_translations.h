#pragma once

#include "engine/language/phrases.h"

#include <QString>

#include <memory>
#include <string>

namespace lightcone::common::run {

/// Translates the texts of protocols and scenarios into the window's language. Any thread may
/// use it.
class ProtocolTranslations
{
public:
    /// Sets the folder that has a subfolder for each protocol: resources/scenarios. Without it, all
    /// texts stay in English.
    static void setFolder(const QString& folder);

    /// The translations for a protocol, read once for each language; nullptr if there are none.
    static std::shared_ptr<const language::Phrases> forProtocol(const std::string& protocol);

    /// As of(), with the templates of errors.LANGUAGE.txt. Views use them through errorText().
    static std::shared_ptr<const language::Phrases> withErrors(const std::string& protocol);

    /// The translation of a text or a name, or the text itself.
    static QString text(const std::string& protocol, const std::string& text);

    /// A field of a state where it is shown as words: "queue.depth" becomes "队列 · 深度".
    /// Unchanged if a part of it has no translation.
    static QString fieldLabel(const std::string& protocol, const std::string& path);
};

} // namespace lightcone::common::run
