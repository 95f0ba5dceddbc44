#include "views/common/run/protocol_translations.h"

#include "engine/modules/modules.h"

#include <QLocale>

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

namespace lightcone::common::run {

namespace {

using PhrasesPtr = std::shared_ptr<const language::Phrases>;

struct TranslationCache
{
    QString folder;
    std::map<std::pair<std::string, QString>, PhrasesPtr> phrases; ///< by protocol and language
    std::map<std::pair<std::string, QString>, PhrasesPtr> withErrors;
    std::mutex mutex;
};

TranslationCache& translationCache()
{
    static TranslationCache read;
    return read;
}

/// Returns true if the protocol id is safe to use as a folder name. The id can come from an
/// untrusted file, and must not escape the translations folder, for example with "../".
bool isFolderName(const std::string& protocol)
{
    return std::ranges::all_of(protocol, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
            || c == '_' || c == '-';
    });
}

} // namespace

void ProtocolTranslations::setFolder(const QString& folder)
{
    auto& read = translationCache();
    const std::scoped_lock lock(read.mutex);
    read.folder = folder;
    read.phrases.clear();
    read.withErrors.clear();
}

std::shared_ptr<const language::Phrases>
ProtocolTranslations::forProtocol(const std::string& protocol)
{
    auto& read = translationCache();
    const std::scoped_lock lock(read.mutex);
    const auto language = QLocale().name();
    if (read.folder.isEmpty() || language.startsWith(QStringLiteral("en"))) {
        return nullptr;
    }
    const auto [place, isNew] = read.phrases.try_emplace({protocol, language});
    if (isNew && isFolderName(protocol)) {
        std::vector<Error> errors;
        auto phrases =
            language::phrasesOf(read.folder.toStdString(), protocol, language.toStdString(), errors,
                                modules::lessonFolderOf(protocol));
        for (const auto& error : errors) {
            qWarning("%s", error.text().c_str());
        }
        place->second = phrases.empty()
            ? nullptr
            : std::make_shared<const language::Phrases>(std::move(phrases));
    }
    return place->second;
}

std::shared_ptr<const language::Phrases>
ProtocolTranslations::withErrors(const std::string& protocol)
{
    const auto words = forProtocol(protocol);
    if (!words) {
        return nullptr;
    }
    auto& read = translationCache();
    const std::scoped_lock lock(read.mutex);
    const auto language = QLocale().name();
    auto& cached = read.withErrors[{protocol, language}];
    if (!cached) {
        auto phrases = *words;
        const auto file = (read.folder + "/errors." + language + ".txt").toStdString();
        if (const auto added = phrases.add(language::readText(file), file); !added) {
            qWarning("%s", added.error().text().c_str());
        }
        cached = std::make_shared<const language::Phrases>(std::move(phrases));
    }
    return cached;
}

QString ProtocolTranslations::text(const std::string& protocol, const std::string& text)
{
    const auto phrases = forProtocol(protocol);
    return QString::fromStdString(phrases ? (*phrases)(text) : text);
}

QString ProtocolTranslations::fieldLabel(const std::string& protocol, const std::string& path)
{
    const auto phrases = forProtocol(protocol);
    QStringList parts;
    for (const auto& part : QString::fromStdString(path).split(QLatin1Char('.'))) {
        const auto word = phrases ? phrases->find(part.toStdString()) : std::nullopt;
        if (!word) {
            return QString::fromStdString(path);
        }
        parts << QString::fromStdString(*word);
    }
    return parts.join(QStringLiteral(" · "));
}

} // namespace lightcone::common::run
