#pragma once

#include <QString>
#include <QTextDocument>

#include <string>

namespace lightcone {

/// Converts the engine's UTF-8 texts.
inline QString q(const std::string& text)
{
    return QString::fromStdString(text);
}

/// Returns a tooltip that shows the text literally. Qt would otherwise interpret a text with tags
/// as HTML.
inline QString plainTooltip(const QString& text)
{
    return Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal) : text;
}

/// Escapes the text of a menu entry or a button. Qt would otherwise interpret an ampersand as a
/// mnemonic.
inline QString escapeMnemonics(QString text)
{
    return text.replace(u'&', QStringLiteral("&&"));
}

} // namespace lightcone
