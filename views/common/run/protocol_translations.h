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

    /// Returns a protocol's translations, or nullptr if there are none. They are read once for each
    /// language.
    static std::shared_ptr<const language::Phrases> forProtocol(const std::string& protocol);

    /// Like forProtocol(), but adds the templates of errors.LANGUAGE.txt. Views use the templates
    /// through errorText().
    static std::shared_ptr<const language::Phrases> withErrors(const std::string& protocol);

    /// Returns the translation of a text or a name, or the text itself if there is none.
    static QString text(const std::string& protocol, const std::string& text);

    /// Translates the path of a state's field for use as a label: "queue.depth" becomes "队列 ·
    /// 深度". Returns the path unchanged if any part has no translation.
    static QString fieldLabel(const std::string& protocol, const std::string& path);
};

} // namespace lightcone::common::run
