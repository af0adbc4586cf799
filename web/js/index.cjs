// Node can load an ES module with `require`.
module.exports = require("./index.js");
