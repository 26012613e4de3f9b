# shellcheck shell=bash
# Reads and edits the Java properties in $conf, which may have any encoding. Source this file, and use the locale C.
# shellcheck disable=SC2154 # the install script sets the variables

readonly heading='# Tidemark'

# Makes sed's pattern space a whole entry. An odd number of backslashes continues a line, unless that is a comment.
# shellcheck disable=SC2016 # sed's addresses
readonly whole_entry='/^\s*[#!]/!{
:more
/(^|[^\\])(\\\\)*\\\r?$/{$!{N;b more
}}}'

check_conf() {
    [[ -f $conf ]] || refuse "$conf is not a file. Name the one that the broker gets with -c." 2
    if grep -qaP '\x00' "$conf"; then refuse "$conf is UTF-16 or binary, which RocketMQ cannot read. Save it as UTF-8."; fi
    if grep -qaP '\r\s*tidemark|^\s*tidemark.*\r\S' "$conf"; then refuse "$conf has lines that end in CR alone. Save it with LF or CRLF."; fi
}

setting() { # KEY
    sed 's/\r$//; s/\r/\n/g' "$conf" |
        sed -nE -e "$whole_entry" -e 's/\\\n\s*//g' -e "s/^(\\xef\\xbb\\xbf)?\\s*$1(\\s*[=:]|\\s)\\s*(.*\\S)\\s*\$/\\3/p" | tail -n 1
}

# Prints a setting of the plug-in, which may have quotes, a comment and any case.
keyword() { # KEY
    setting "$1" | sed -E 's/\s+#.*//' | tr -d "\"'" | tr '[:upper:]' '[:lower:]'
}

# Prints the file without some of the plug-in's settings. It goes by keys, because RocketMQ may reorder the file.
without_settings() { # KEYS
    sed -E -e "$whole_entry" -e "/^$heading\\r?\$/d" -e "/^\\s*tidemark($1)(\\s|[=:])/d" "$conf"
}

# Prints a value in ASCII, because RocketMQ's releases read other bytes differently.
escaped() { # TEXT
    printf %s "$1" | iconv -f UTF-8 -t UTF-16BE | od -An -v -w2 -tu1 |
        awk '{ code = 256 * $1 + $2; printf (code < 32 || code > 126 || code == 92 ? "\\u%04x" : "%c"), code }'
}
